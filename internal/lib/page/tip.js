// The tooltip that is shown at the mouse pointer.

const tip = el("div", {id: "tip", role: "tooltip", hidden: true});
document.body.append(tip);

function tipAt(x, y, [first, ...lines]) {
  tip.replaceChildren(el("b", {}, first), ...lines.flatMap(line => [el("br"), line]));
  tip.hidden = false;
  const box = tip.getBoundingClientRect();
  tip.style.left = Math.max(4, Math.min(x + 14, innerWidth - box.width - 4)) + "px";
  tip.style.top = (y + 18 + box.height > innerHeight ? Math.max(4, y - box.height - 12) : y + 18) + "px";
}
const hideTip = () => { tip.hidden = true; };
