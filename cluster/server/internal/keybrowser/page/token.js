// Asks for the token, and keeps it in the tab's session storage.

// A proxy may serve several clusters under one origin, and each must get only its own token.
const TOKEN_ITEM = "lockstep token " + location.pathname;

// withStorage ignores errors, since a browser that blocks cookies also refuses access to the storage.
function withStorage(act) {
  try {
    return act(sessionStorage);
  } catch {
    return null;
  }
}

let token = withStorage(storage => storage.getItem(TOKEN_ITEM)) ?? "";
$("sign-out").hidden = !token;

function askForToken() {
  if ($("sign-in").open) return;
  put($("sign-in-error"), token !== "" && "The node does not accept the token. Check it, or ask for a new one.");
  $("sign-in-insecure").hidden = isSecureContext;
  $("sign-in").showModal();
}

$("sign-in-form").addEventListener("submit", event => {
  event.preventDefault();
  const typed = $("token").value.trim();
  if (!/^[ -~]{1,256}$/.test(typed)) {
    put($("sign-in-error"), "A token has from 1 to 256 ASCII characters.");
    return;
  }
  token = typed;
  withStorage(storage => storage.setItem(TOKEN_ITEM, token));
  $("token").value = "";
  $("sign-out").hidden = false;
  $("sign-in").close();
  retries.dispatchEvent(new Event("retry"));
});

$("sign-out").addEventListener("click", () => {
  withStorage(storage => storage.removeItem(TOKEN_ITEM));
  location.reload(); // removes everything that the token has read
});
