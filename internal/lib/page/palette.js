// Reads the colours and fonts from the style sheet, for canvases, to which CSS does not apply.

function paintOf(names) {
  const style = getComputedStyle(document.documentElement);
  return Object.fromEntries(names.map(name => [name, style.getPropertyValue("--" + name).trim()]));
}
const onSchemeChange = act => matchMedia("(prefers-color-scheme: dark)").addEventListener("change", act);
