// Computed values and comparisons while people type, as in onehall/contracts/questions. A number is a fraction of two BigInts,
// never a float. Each field that needs this file links it as a module, which runs once.
(() => {
  const POWERS = { 万: 4, 萬: 4, 亿: 8, 億: 8 };
  const ten = (power) => 10n ** BigInt(power);
  const add = ([a, b], [c, d]) => [a * d + c * b, b * d];
  const multiply = ([a, b], [c, d]) => [a * c, b * d];
  const abs = (n) => (n < 0n ? -n : n);
  // a value that is no number is one of these gaps (`Gap` in arithmetic.py)
  const [UNASKED, LEFT_OUT, PENDING, UNKNOWN] = ["unasked", "left-out", "pending", "unknown"];
  const ZERO = [0n, 1n];
  const isNumber = Array.isArray;
  const isOmitted = (value) => value === UNASKED || value === LEFT_OUT;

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

  const sum = (values) => {
    if (values.some(isNumber)) return values.filter(isNumber).reduce(add);
    if (values.includes(PENDING)) return PENDING;
    return values.includes(LEFT_OUT) ? ZERO : UNASKED;
  };

  const evaluate = (operation, values) => {
    if (values.includes(UNKNOWN)) return UNKNOWN;
    if (operation === "sum") return sum(values);
    const numbers = operation === "difference" && isOmitted(values[1]) ? [values[0], ZERO] : values;
    if (numbers.some(isOmitted)) return UNKNOWN;
    if (numbers.includes(PENDING)) return PENDING;
    if (operation === "product") return numbers.reduce(multiply);
    const [part, [above, below]] = numbers;
    if (operation === "difference") return add(part, [-above, below]);
    return above ? multiply(part, [operation === "share" ? 100n * below : below, above]) : UNKNOWN;
  };

  // a hidden question has no answer
  const textOf = (field) => (!field || field.closest?.("fieldset[disabled]") ? "" : field.value);
  const numberOf = (field) => parse(textOf(field), field?.dataset?.unit);
  const gaps = new WeakMap();

  // A hidden question is unknown if only an unknown value keeps it from being asked.
  const isUnknown = (form, name) => {
    const named = form.elements.namedItem(name);
    const field = named instanceof RadioNodeList ? named[0] : named;
    const part = field?.closest("fieldset[disabled]");
    if (!part) return gaps.get(field) === UNKNOWN;
    const unmet = listUnmet(part);
    return unmet.length > 0 && unmet.every((names) => names.some((other) => isUnknown(form, other)));
  };

  // Each part of a question's condition that is not met, as the names that it tests.
  const listUnmet = ({ form, dataset }) => {
    const filled = new FormData(form);
    const test = (oneOf = {}, within = {}) => [
      ...Object.entries(oneOf).map(([name, values]) => [name, filled.getAll(name).some((value) => values.includes(value))]),
      ...Object.entries(within).map(([name, bounds]) => [name, isWithin(JSON.stringify({ [name]: bounds }), form)]),
    ];
    const groups = [
      ...test(JSON.parse(dataset.showIf || "{}"), JSON.parse(dataset.showWithin || "{}")).map((single) => [single]),
      ...JSON.parse(dataset.showAny || "[]").map((group) => test(group.if, group.within)),
    ];
    return groups.filter((tests) => !tests.some(([, isMet]) => isMet)).map((tests) => tests.map(([name]) => name));
  };

  const readField = (form, { name, saved, blank }) => {
    const field = form.elements.namedItem(name);
    if (!field) return parse(saved) || saved;
    if (field.closest?.("fieldset[disabled]")) return isUnknown(form, name) ? UNKNOWN : UNASKED;
    if (!field.value.trim()) return blank;
    return numberOf(field) || gaps.get(field) || PENDING;
  };

  const readOperand = (form, operand) => {
    const { rest, power } = operand;
    let value = readField(form, operand);
    if (rest) value = evaluate("sum", [value, parse(rest) || rest]);
    if (!isNumber(value)) return value;
    return multiply(value, power < 0 ? [1n, ten(-power)] : [ten(power), 1n]);
  };

  const compute = () => {
    for (const output of document.querySelectorAll("output[data-formula]")) {
      const formula = JSON.parse(output.dataset.formula);
      const values = formula.operands.map((operand) => readOperand(output.form, operand));
      const read = values.filter((_, index) => !formula.operands[index].is_constant);
      let result = evaluate(formula.operation, values);
      if (result === UNKNOWN && read.length && read.every((value) => value === UNASKED)) result = UNASKED;
      gaps.set(output, isNumber(result) ? null : result);
      const text = isNumber(result) ? spell(result, formula) : "—";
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

  window.onehallNumbers = { compute, isWithin, listUnmet };
  for (const type of ["input", "change", "pageshow"]) window.addEventListener(type, compute);
})();
