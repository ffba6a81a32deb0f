// Formatting of times: nanoseconds since the first invocation, or positions in an untimed history.

const number = (value, decimals) => value.toLocaleString("en-US", {minimumFractionDigits: decimals, maximumFractionDigits: decimals});

// exact formats a time to the nanosecond, without trailing zeros.
function exact(t) {
  if (!isFinite(t)) return "never";
  if (record.untimed) return "#" + amount(Math.round(t));
  const [unit, per] = UNITS[Math.abs(t) >= 1e10 ? 3 : Math.abs(t) >= 1e6 ? 2 : Math.abs(t) >= 1e3 ? 1 : 0];
  return (t / per).toLocaleString("en-US", {maximumFractionDigits: Math.round(Math.log10(per))}) + " " + unit;
}

// lasted formats a duration to the nanosecond. roughly formats a duration with three digits.
const lasted = t => record.untimed ? inPlaces(t) : exact(t);
const inPlaces = n => plural(n, "place");
const roughly = t => record.untimed ? inPlaces(t) : rough(t);

// ticks returns round times between from and to, about one every gap pixels, with their labels. All
// labels use the unit that suits the largest time.
function ticks(from, to, pixels, gap) {
  const raw = Math.max((to - from) / Math.max(pixels / gap, 1), 1);
  const ten = 10 ** Math.floor(Math.log10(raw));
  const step = [1, 2, 5, 10].find(m => m * ten >= raw) * ten;
  const [unit, per] = UNITS.findLast(([, per]) => Math.max(Math.abs(from), Math.abs(to)) >= per) || UNITS[0];
  const decimals = Math.max(0, Math.round(Math.log10(per / ten))), list = [];
  for (let i = Math.max(Math.ceil(from / step), record.untimed ? 1 : -Infinity); i * step <= to && list.length < 200; i++) {
    list.push({t: i * step, text: record.untimed ? exact(i * step) : number(i * step / per + 0, step >= per ? 0 : step === 10 * ten ? decimals - 1 : decimals) + " " + unit});
  }
  return list;
}
