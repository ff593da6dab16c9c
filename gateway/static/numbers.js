// Computed values and comparisons while people type, as in onehall/contracts/questions. A number is a fraction of two BigInts,
// never a float. Each field that needs this file links it as a module, which runs once.
(() => {
  const POWERS = { 万: 4, 萬: 4, 亿: 8, 億: 8 };
  const ten = (power) => 10n ** BigInt(power);
  const add = ([a, b], [c, d]) => [a * d + c * b, b * d];
  const multiply = ([a, b], [c, d]) => [a * c, b * d];
  const abs = (n) => (n < 0n ? -n : n);
  const sum = (numbers) => (numbers.some(Boolean) ? numbers.filter(Boolean).reduce(add) : null);

  // A typed unit wins: in a field for 万元, "5", "5万" and "50000元" are all 5.
  const parse = (text, unit = "") => {
    const typed = text.normalize("NFKC").replace("。", ".").trim();
    const found = /^(¥?)\s*(-?(?:\d{1,3}(?:,\d{3})+|\d+))(?:\.(\d*))?\s*([万萬亿億]?)(.*)$/.exec(typed);
    if (!found) return null;
    const [, currency, whole, places = "", multiple, rest] = found;
    if (rest && rest !== unit.normalize("NFKC").replace(/^[万萬亿億]/, "")) return null;
    const number = [BigInt(whole.replace(/,/g, "") + places), ten(places.length)];
    return currency || multiple || rest ? multiply(number, [ten(POWERS[multiple] || 0), ten(POWERS[unit[0]] || 0)]) : number;
  };

  const spell = ([above, below], formula) => {
    const rounded = (2n * abs(above) * ten(formula.places) + abs(below)) / (2n * abs(below));
    const digits = String(rounded).padStart(formula.places + 1, "0");
    const point = digits.length - formula.places;
    const places = formula.keeps_zeros ? digits.slice(point) : digits.slice(point).replace(/0+$/, "");
    return `${rounded && above * below < 0n ? "-" : ""}${digits.slice(0, point)}${places ? "." : ""}${places}`;
  };

  const evaluate = (operation, numbers) => {
    if (operation === "sum") return sum(numbers);
    if (!numbers.every(Boolean)) return null;
    if (operation === "product") return numbers.reduce(multiply);
    const [part, [above, below]] = numbers;
    if (operation === "difference") return add(part, [-above, below]);
    return above ? multiply(part, [operation === "share" ? 100n * below : below, above]) : null;
  };

  // a hidden question has no answer
  const textOf = (field) => (!field || field.closest?.("fieldset[disabled]") ? "" : field.value);
  const numberOf = (field) => parse(textOf(field), field?.dataset?.unit);

  const compute = () => {
    for (const output of document.querySelectorAll("output[data-formula]")) {
      const formula = JSON.parse(output.dataset.formula);
      const numbers = formula.operands.map(({ name, saved, rest }) => {
        const field = output.form.elements.namedItem(name);
        return sum([field ? numberOf(field) : parse(saved), parse(rest)]);
      });
      const result = evaluate(formula.operation, numbers);
      const text = result ? spell(result, formula) : "—";
      // screen readers announce every change
      if (output.value !== text) output.value = text;
    }
  };

  const dayOf = (text) => (/^\d{4}-\d\d-\d\d(T\d\d:\d\d)?$/.test(text) ? parse(text.slice(0, 10).replace(/-/g, "")) : null);
  const isWithin = (condition, form) =>
    Object.entries(JSON.parse(condition)).every(([name, bounds]) =>
      Object.entries(bounds).every(([side, bound]) => {
        const field = form.elements.namedItem(name);
        const answer = dayOf(bound) ? dayOf(textOf(field)) : numberOf(field);
        if (!answer) return false;
        const [excess] = add(answer, multiply(dayOf(bound) || parse(bound), [-1n, 1n]));
        return side === "from" ? excess >= 0n : excess <= 0n;
      }),
    );

  window.onehallNumbers = { compute, isWithin };
  for (const type of ["input", "change", "pageshow"]) window.addEventListener(type, compute);
})();
