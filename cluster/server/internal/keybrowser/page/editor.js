// The dialog that creates or edits a key. Only the user changes its text.

// A browser needs seconds to lay out a text area above these sizes. A file can replace such a value.
const EDIT_BYTES_MAX = {text: 1 << 20, hex: 128 << 10};
const FILE_BYTES_MAX = 4 << 20; // the limit of a transaction
const BOM = "\xef\xbb\xbf";

// base is the item that the edit replaces, or undefined for a new key. loaded is the value from
// which the text area was filled, and loadedText what the text area made of it.
const editor = {};
const editorTask = new Task();

// A text area turns every line end into LF. So a value is edited as text only if its line ends are
// all the same, and can be restored.
const isEditableText = bytes => isText(bytes) && (!bytes.includes("\r") || !/\r(?!\n)|(?<!\r)\n/.test(bytes));

function openEditor({key, base, value, isNew}) {
  Object.assign(editor, {key, base, isNew, original: value, originalKey: keyText(key), hasConflict: false});
  put($("editor-title"), isNew ? "New key" : [base ? "Edit " : "Create ", showName(key)]);
  $("editor-key-label").hidden = !isNew;
  $("editor-key").value = editor.originalKey;
  put($("editor-notice"));
  loadEditor(value);
  $("editor").showModal();
  $(isNew ? "editor-key" : "editor-text").focus();
}

function loadEditor(value, format = isEditableText(value) ? "text" : "hex") {
  const area = $("editor-text"), isTooLarge = value.length > EDIT_BYTES_MAX[format];
  const hasBOM = format === "text" && value.startsWith(BOM), hasCRLF = format === "text" && value.includes("\r");
  area.value = isTooLarge ? "" : format === "text" ? toText(value.slice(hasBOM ? BOM.length : 0)) :
    (value.match(/.{1,16}/gs) ?? []).map(line => [...line].map(hexOf).join(" ")).join("\n");
  area.setSelectionRange(0, 0);
  area.hidden = isTooLarge;
  $("editor-format").value = format;
  Object.assign(editor, {format, hasBOM, hasCRLF, loaded: value, loadedText: area.value});
  put($("editor-error"));
  put($("editor-note"), [
    isTooLarge ? `The value has ${sizeOf(value)}, which is too much to edit here as ${format}. A file can replace it.` :
      format === "hex" && "Each byte is two hexadecimal digits. Blanks and line ends are ignored.",
    hasCRLF && "Line ends are saved as CRLF, as they were.", hasBOM && "The byte order mark is kept.",
  ].filter(Boolean).join(" ") || null);
}

// editedValue returns the bytes in the editor. If they are invalid, it says why and returns null.
function editedValue() {
  const text = $("editor-text").value;
  if (text === editor.loadedText) return editor.loaded;
  if (editor.format === "text") {
    return (editor.hasBOM ? BOM : "") + fromText(editor.hasCRLF ? text.replaceAll("\n", "\r\n") : text);
  }
  const wrong = text.split(/\s+/).find(word => word.length % 2 || /[^0-9a-f]/i.test(word));
  if (wrong === undefined) return text.replace(/\s+/g, "").replace(/../g, byteOf);
  put($("editor-error"), `“${wrong.slice(0, 20)}” is not hex: each byte needs two of the digits 0-9 and a-f.`);
  return null;
}

const isEdited = () => $("editor").open && ($("editor-text").value !== editor.loadedText ||
  editor.loaded !== editor.original || $("editor-key").value !== editor.originalKey);

// warnEditor shows the current item of a key, if the open edit is based on another one.
// The edit can replace that item only after the user has chosen to.
function warnEditor(key, item) {
  if (!$("editor").open || key !== editor.key || editor.isNew && !editor.hasConflict) return;
  if (item?.modified === editor.base?.modified && item?.value === editor.base?.value) return put($("editor-notice"));
  const accept = () => {
    editor.base = item;
    put($("editor-notice"));
    put($("editor-error"));
    $("editor-save").focus();
  };
  const format = item && isText(item.value) ? "text" : "hex";
  const title = !item ? "The key was deleted meanwhile." : !editor.base ? "This key exists already." :
    `The key was changed meanwhile, at revision ${item.modified}.`;
  $("editor-notice").replaceChildren(notice(title, "Your text is kept below. ",
    item && [`The key's current value ${item.value.length > PART_BYTES[format] ? "begins with" : "is"}:`,
      valueBlock(item.value, format)],
    button(item ? "Let my text replace this value" : "Create the key again", accept, {class: "plain", id: "accept"})));
}

async function saveEditor() {
  put($("editor-error"));
  const value = editedValue(), key = editor.isNew ? parseKey($("editor-key").value) : editor.key, {base} = editor;
  if (value === null) return;
  if (!key) return put($("editor-error"), "Enter a key, such as config/colour.");
  const outcome = await confirmWrite({
    title: base ? "Replace the value of this key?" : "Create this key?", verb: base ? "Replace" : "Create",
    text: [
      el("p", {}, `The ${base ? "new " : ""}value has ${sizeOf(value)}. It is written only if the key `,
        base ? `has not changed since revision ${base.modified}.` : "does not exist."),
      base?.lease && el("p", {}, "The key keeps its lease, and expires with it. This write does not renew the lease."),
      base && isJSON(base.value) && /^\s*[[{]/.test(base.value) && !isJSON(value) &&
        notice("The new value is not valid JSON,", "but the current one is."),
    ],
  }, key, base, {put: {key_base64: btoa(key), value_base64: btoa(value), keep_lease: Boolean(base?.lease)}});
  if (!outcome) return;
  if (key === place.key) refreshKey(outcome.revision);
  if (outcome.succeeded) {
    $("editor").close();
    const isInTree = place.view !== "leases" && key.startsWith(place.prefix) && !rowOf(key).isBranch;
    location.hash = key === place.key ? hrefOf({...place, revision: ""}) : isInTree ? keyHref(key) : hrefOf({key});
    return toast(`Saved at revision ${outcome.revision}.`);
  }
  Object.assign(editor, {key, hasConflict: true});
  put($("editor-error"), outcome.wasUnknown ?
    "The key has changed, so the last attempt wrote nothing. The change may be your own earlier attempt." :
    `Nothing was saved, since the key ${base ? "has changed" : "exists"}.`);
  editorTask.start(async signal => warnEditor(key, (await readKey(key, 0, signal)).item));
}

async function cancelEditor() {
  const question = {title: "Discard your edit?", text: null, verb: "Discard", isDangerous: true};
  if (!isEdited() || await ask(question, async () => true)) $("editor").close();
}

on($("editor"), {
  submit: event => {
    event.preventDefault();
    saveEditor();
  },
  // A browser lets a page refuse the cancel event only once, but the key press always.
  keydown: event => {
    if (event.key !== "Escape") return;
    event.preventDefault();
    cancelEditor();
  },
  close: () => editorTask.stop(),
});
$("editor-cancel").addEventListener("click", cancelEditor);
$("editor-key").addEventListener("input", () => { // a conflict concerned the key that was there before
  Object.assign(editor, {base: undefined, hasConflict: false});
  put($("editor-notice"));
});
$("editor-format").addEventListener("change", ({target}) => {
  const value = editedValue(), format = target.value;
  target.value = editor.format;
  if (value === null) return;
  if (format === "hex" || isEditableText(value)) return loadEditor(value, format);
  put($("editor-error"), "Editing this value as text would change it: it is not UTF-8, or has control characters " +
    "or mixed line ends.");
});
$("editor-load").addEventListener("click", () => $("editor-file").click());
$("editor-file").addEventListener("change", async ({target}) => {
  const [file] = target.files;
  if (!file) return;
  const content = file.size <= FILE_BYTES_MAX && await file.arrayBuffer().catch(() => null);
  target.value = "";
  if (content) loadEditor(fromArray(new Uint8Array(content)));
  else put($("editor-error"), content === null ? "The file can't be read." : "The file is larger than 4 MiB.");
});
addEventListener("beforeunload", event => { if (isEdited()) event.preventDefault(); });
