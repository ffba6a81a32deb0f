// Formatting of numbers and durations.

const amount = n => n.toLocaleString("en-US");
const plural = (n, noun) => amount(n) + " " + noun + (n === 1 ? "" : "s");
const UNITS = [["ns", 1], ["µs", 1e3], ["ms", 1e6], ["s", 1e9]];

// rough formats a duration in nanoseconds with three significant digits.
function rough(t) {
  const [unit, per] = UNITS.findLast(([, per]) => Math.abs(t) >= per) || UNITS[0];
  return (t / per).toLocaleString("en-US", {maximumSignificantDigits: 3}) + " " + unit;
}
