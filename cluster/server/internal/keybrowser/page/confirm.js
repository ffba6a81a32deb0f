// The dialog that asks for confirmation.

// isActing is true while the confirmed action runs. The dialog can't be cancelled meanwhile.
let isActing = false;

// ask opens the dialog. Each click on its button calls act, until that returns an outcome. ask
// resolves to that outcome, or to undefined if the user cancels.
function ask({title, text, verb, isDangerous}, act) {
  const dialog = $("confirm");
  const yes = $("confirm-yes");
  put($("confirm-title"), title);
  put($("confirm-text"), text);
  put($("confirm-error"));
  put($("confirm-no"), "Cancel");
  put(yes, verb);
  yes.className = isDangerous ? "danger" : "primary";
  yes.hidden = false;
  put($("toast")); // the report of an earlier write could be taken for this one's
  dialog.showModal();
  return new Promise(resolve => {
    yes.onclick = async () => {
      if (isActing) return;
      setActing(true);
      const outcome = await act().finally(() => setActing(false));
      if (outcome) {
        dialog.close();
        resolve(outcome);
        return;
      }
      // A browser lets a repeated Escape close the dialog, but the user must see the error.
      if (!dialog.open) dialog.showModal();
      if (yes.hidden) $("confirm-no").focus();
    };
    dialog.onclose = () => {
      if (!dialog.open && !isActing) resolve();
    };
  });
}

function setActing(value) {
  isActing = value;
  $("confirm-no").disabled = value;
}

// showFailure says in the open dialog why its action has failed.
function showFailure(message, {offersRetry}) {
  put($("confirm-error"), message);
  put($("confirm-no"), "Close");
  put($("confirm-yes"), "Try again");
  $("confirm-yes").hidden = !offersRetry;
}

$("confirm-no").addEventListener("click", () => $("confirm").close());
$("confirm").addEventListener("cancel", event => {
  if (isActing) event.preventDefault();
});
