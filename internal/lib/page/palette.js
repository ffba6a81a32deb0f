// The colours and fonts of the style sheet, for canvases: they know nothing of the scheme.

function paintOf(names) {
  const style = getComputedStyle(document.documentElement);
  return Object.fromEntries(names.map(name => [name, style.getPropertyValue("--" + name).trim()]));
}
const onSchemeChange = act => matchMedia("(prefers-color-scheme: dark)").addEventListener("change", act);
