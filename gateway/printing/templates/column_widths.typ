// Shares the width of a page among the columns of a record. Typst's own `auto` never wraps a heading, and so leaves
// nothing for the texts.

// Returns the width that each column needs at `least`, and the `most` that it can use. Amounts and dates never wrap.
// Call it in a context.
#let list-ranges(annex, inset) = annex.formats.enumerate().map(((at, format)) => {
  let em = text.size
  let wraps = format in ("text", "choice")
  let cells = calc.max(..annex.rows.map(row => row.at(at)).dedup().map(cell => measure(cell).width))
  let measure-bold(words) = measure(text(weight: "bold", words)).width
  let title = measure-bold(annex.columns.at(at))
  let word = calc.max(0pt, ..annex.columns.at(at).matches(regex("[A-Za-z]{1,15}")).map(found => measure-bold(found.text)))
  // A long heading gets more, or it would fill every page on which it is repeated.
  let least-title = calc.min(title, calc.max(4 * em, word, title / 5))
  // A cell has at most about twenty lines, so that its row fits on one page.
  let least-cells = if wraps { calc.min(cells, calc.max(7 * em, cells / 20)) } else { cells }
  let padding = 2 * inset + 0.5pt
  (
    wraps: wraps,
    least: calc.max(least-title, least-cells) + padding,
    most: calc.max(title, cells) + padding,
  )
})

// Returns widths that add up to `width`, which must be at least the sum of `least`.
#let share-width(ranges, width) = {
  let least = ranges.map(range => range.least).sum()
  let most = ranges.map(range => range.most).sum()
  if most > width {
    let share = (width - least) / calc.max(most - least, 1pt)
    return ranges.map(range => range.least + (range.most - range.least) * share)
  }
  let wrapping = ranges.filter(range => range.wraps).len()
  ranges.map(range => {
    if wrapping == 0 { range.most + (width - most) / ranges.len() }
    else if range.wraps { range.most + (width - most) / wrapping }
    else { range.most }
  })
}
