// Helpers that create DOM elements. Untrusted text reaches the document only as text nodes and
// attribute values, never as markup.

function fill(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes || {})) {
    if (name.startsWith("on")) node.addEventListener(name.slice(2), value);
    else if (value !== null && value !== undefined && value !== false) node.setAttribute(name, value === true ? "" : value);
  }
  node.append(...children.flat(Infinity).filter(child => child !== null && child !== undefined && child !== false));
  return node;
}
const el = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);
const svg = (tag, attributes, ...children) => fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
const button = (text, act, attributes) => el("button", {type: "button", onclick: act, ...attributes}, text);
const on = (target, handlers, options) => Object.entries(handlers).forEach(([name, act]) => target.addEventListener(name, act, options));
