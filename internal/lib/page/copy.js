// Makes each button with a data-copy attribute copy its value to the clipboard.

function copy(event) {
  const target = event.currentTarget, text = target.dataset.copy;
  const done = () => { target.textContent = "Copied"; setTimeout(() => { target.textContent = "Copy"; }, 1500); };
  if (navigator.clipboard && isSecureContext) return navigator.clipboard.writeText(text).then(done, () => copyByHand(target, text, done));
  copyByHand(target, text, done);
}
function copyByHand(target, text, done) {
  const area = el("textarea", {readonly: true});
  area.value = text;
  document.body.append(area);
  area.select();
  if (document.execCommand("copy")) done();
  area.remove();
  target.focus();
}
document.querySelectorAll(".copy").forEach(node => node.addEventListener("click", copy));
