// Reads one page of the tree without reading the keys below its prefixes.
//
// When a batch of keys ends inside a prefix, the next request begins after that prefix. So a page
// costs at most one request for each row, however many keys there are. Each response has the number
// of keys up to the end of the range, which gives the number of keys that were skipped.

const ROWS_MAX = 100;

// After a prefix with more than BATCH_KEYS keys the next one is probably large too, so the scan
// asks only for PROBE_KEYS keys.
const BATCH_KEYS = 500;
const PROBE_KEYS = 8;

// On a slow link, a page ends early once it has taken both so many requests and so much time.
const SCAN_REQUESTS_ENOUGH = 20;
const SCAN_MILLIS_ENOUGH = 2000;

// rowOf returns the row of the tree to which a key belongs. A row's path is a key, or for a branch a
// prefix that ends in a slash. count is the number of its keys, or null while that is unknown.
function rowOf(key) {
  const slash = key.indexOf("/", place.prefix.length);
  const isBranch = slash >= 0;
  return {path: isBranch ? key.slice(0, slash + 1) : key, isBranch, count: 0};
}

// Scan reads the page that the location names.
class Scan {
  rows = [];
  next = "";      // where the following page begins, or "" if there is none
  total = null;   // the number of keys from the beginning of this page to the end of the prefix
  revision = 0;   // of the first batch
  instance = null;
  isDone = false;

  #from = place.from || place.prefix;
  #limit = ROWS_MAX + 1;
  #isPinned = true; // all batches are read at this.revision, so their counts can be compared
  #skipped = null;  // the branch that #from skips: {row, keysRead, keysAfterBatch}
  #requests = 0;
  #began = performance.now();

  // step reads one batch of keys, and adds their rows.
  async step(signal) {
    const batch = await this.#readBatch(signal);
    this.#requests++;
    if (this.#requests === 1) {
      this.total = batch.count;
      this.revision = batch.revision;
      this.instance = batch.instance;
    }
    const skipped = this.#skipped;
    if (skipped && this.#isPinned) skipped.row.count = skipped.keysRead + skipped.keysAfterBatch - batch.count;

    const rowsBefore = this.rows.length;
    this.#addRows(batch.items);
    if (this.next || !batch.more) {
      this.isDone = true;
    } else if (this.#requests >= SCAN_REQUESTS_ENOUGH && performance.now() - this.#began >= SCAN_MILLIS_ENOUGH) {
      this.next = this.rows.pop().path; // its count would need another request
      this.isDone = true;
    } else {
      const isAmongLargeBranches = skipped?.row.count > BATCH_KEYS && this.rows.length === rowsBefore + 1;
      this.#limit = isAmongLargeBranches ? PROBE_KEYS : BATCH_KEYS;
      this.#skipLastRow(batch);
    }
  }

  // readBatch falls back to the newest revision if the store no longer has that of the first batch.
  async #readBatch(signal) {
    const range = {from: this.#from, to: prefixEnd(place.prefix), limit: this.#limit, keysOnly: true};
    if (this.revision > 0 && this.#isPinned) {
      try {
        return await readRange({...range, revision: this.revision}, signal);
      } catch (error) {
        if (error.kind !== "compacted" && error.kind !== "future-revision") throw error;
        this.#isPinned = false;
      }
    }
    return readRange(range, signal);
  }

  #addRows(items) {
    for (const {key} of items) {
      const row = rowOf(key);
      if (row.path !== this.rows.at(-1)?.path) {
        if (this.rows.length === ROWS_MAX) {
          this.next = row.path;
          return;
        }
        this.rows.push(row);
      }
      this.rows.at(-1).count++;
    }
  }

  #skipLastRow(batch) {
    const row = this.rows.at(-1);
    if (row.isBranch) {
      this.#from = prefixEnd(row.path);
      this.#skipped = {row, keysRead: row.count, keysAfterBatch: batch.count - batch.items.length};
      row.count = null;
    } else {
      this.#from = row.path + "\0";
      this.#skipped = null;
    }
  }
}
