// Asks for confirmation, and writes. Every write is a transaction that takes effect only if the key
// is still as the user saw it.

const COMPARED_BYTES_MAX = 64 << 10;

let isWriting = false;

// ask opens the confirmation. Each click on its button calls act, until that returns an outcome.
// ask resolves to that outcome, or to undefined if the user cancels.
function ask({title, text, verb, isDangerous}, act) {
  const dialog = $("confirm"), yes = $("confirm-yes");
  put($("confirm-title"), title);
  put($("confirm-text"), text);
  put($("confirm-error"));
  put($("confirm-no"), "Cancel");
  put(yes, verb);
  yes.className = isDangerous ? "danger" : "primary";
  dialog.showModal();
  return new Promise(resolve => {
    yes.onclick = async () => {
      if (isWriting) return;
      isWriting = $("confirm-no").disabled = true;
      const outcome = await act().finally(() => { isWriting = $("confirm-no").disabled = false; });
      if (outcome) {
        dialog.close();
        resolve(outcome);
      } else if (!dialog.open) {
        dialog.showModal(); // a browser lets a repeated Escape close it, but the user must see the error
      }
    };
    dialog.onclose = () => { if (!dialog.open && !isWriting) resolve(); };
  });
}
$("confirm-no").addEventListener("click", () => $("confirm").close());
$("confirm").addEventListener("cancel", event => { if (isWriting) event.preventDefault(); });

// confirmWrite applies an operation to a key if the user agrees and the key's item is still base,
// which is undefined for an absent key. It resolves to {succeeded, revision, wasUnknown}, or to
// undefined if the user cancels. All attempts have one request key, so a retry is safe.
function confirmWrite(question, key, base, operation) {
  const compares = [{key_base64: btoa(key), target: "mod_revision", number: base?.modified ?? 0}];
  // A cluster that was set up anew uses the same revisions again.
  if (base?.value.length <= COMPARED_BYTES_MAX) compares.push({key_base64: btoa(key), value_base64: btoa(base.value)});
  const body = JSON.stringify({compares, success: [operation]});
  const requestKey = [...fromArray(crypto.getRandomValues(new Uint8Array(16)))].map(hexOf).join("");
  const headers = {"Content-Type": "application/json", "Lockstep-Request-Key": requestKey};
  let wasUnknown = false;
  const text = [el("p", {class: "name"}, showName(key)), question.text];
  return ask({...question, text}, async () => {
    put($("confirm-error"));
    put($("confirm-yes"), "Sending…");
    try {
      const {succeeded, revision} = await send("txn", null, {method: "POST", headers, body}).then(bodyOf);
      return {succeeded, revision, wasUnknown};
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      // A proxy's 4xx is a refusal as well, but its 5xx says nothing about the write.
      const isRefused = error.effect === "none" || !error.effect && error.status >= 400 && error.status < 500;
      wasUnknown ||= !isRefused;
      if (error.status === 401) askForToken();
      const reason = error.status === 307 ? "This node redirects writes (server.writes). " + leaderAdvice() :
        explain(error, "write this key");
      put($("confirm-error"), wasUnknown ? [el("b", {}, "The outcome is unknown: "),
        "the write may or may not have taken effect. Trying again is safe, since it takes effect at most once. ",
        isRefused && "The last attempt was refused: ", reason] : [el("b", {}, "Nothing was changed. "), reason]);
      put($("confirm-no"), "Close");
      put($("confirm-yes"), "Try again");
    }
  });
}

async function confirmDelete(item) {
  const outcome = await confirmWrite({
    title: "Delete this key?", verb: "Delete", isDangerous: true,
    text: el("p", {}, `The key is deleted only if it has not changed since revision ${item.modified}.`),
  }, item.key, item, {delete: {key_base64: btoa(item.key)}});
  if (!outcome) return;
  if (item.key === place.key) refreshKey(outcome.revision, outcome.succeeded);
  $("key-name").focus();
  if (outcome.succeeded) return toast(`Deleted at revision ${outcome.revision}.`);
  await ask({
    title: "The key has changed meanwhile", verb: "Show the key",
    text: el("p", {}, outcome.wasUnknown ? "The last attempt deleted nothing, but an earlier one may have." :
      "Nothing was deleted. Look at the key's current value before you try again."),
  }, async () => {
    location.hash = keyHref(item.key);
    return true;
  });
}
