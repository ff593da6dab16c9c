// The leaders' report (gateway.pages.report.content). All that it says comes as data, never as markup.
#let said = json(bytes(sys.inputs.said))
#let words = said.words
#let brand = rgb(said.colour)
#let pale = rgb(said.pale)
#let quiet = rgb("#57636b")
#let alarm = rgb("#b42318")
#let verdicts = (better: rgb("#1a7040"), worse: alarm)
#let rule = 0.5pt + luma(210)

#set document(title: said.title + " " + said.period, author: said.site, date: datetime(..said.day))
#set text(font: said.fonts, lang: said.lang, region: said.region, size: 10pt, fallback: true, cjk-latin-spacing: auto)
#show regex("[‘’“”]"): set text(features: said.quote_features)
#set par(leading: 0.65em, spacing: 0.9em, justify: false)
#set page(
  paper: "a4",
  margin: (x: 17mm, top: 18mm, bottom: 20mm),
  footer: context text(size: 8pt, fill: quiet)[#said.period · #said.as_of #h(1fr) #counter(page).display("1 / 1", both: true)],
)
#show heading.where(level: 1): it => block(above: 4mm, below: 5mm, text(size: 22pt, weight: "bold", fill: brand, it.body))
#show heading.where(level: 2): it => block(above: 8mm, below: 4.5mm, sticky: true, text(size: 13pt, weight: "bold", fill: brand, it.body))

#let small(body) = text(size: 8pt, fill: quiet, body)
#let arrow(cell) = if cell.direction != "" {
  text(weight: "bold", fill: verdicts.at(cell.verdict, default: quiet), (up: "↑", down: "↓").at(cell.direction))
}

#text(size: 12pt)[*#said.period* #h(1fr) #text(size: 9pt, fill: quiet, said.site)]
= #said.title
#block(width: 100%, stroke: (top: 1.5pt + brand), inset: (top: 4.5mm), for line in said.summary { par(text(size: 11pt, line)) })

// the table of the months says the same, so the line is left out for those who cannot see it
#let line-chart(figure) = pdf.artifact({
  let trend = figure.trend
  let at(point) = (point.x * 1%, point.y * 1%)
  let dot(point, radius, fill) = place(dx: point.x * 1% - radius, dy: point.y * 1% - radius, circle(radius: radius, fill: fill))
  set text(size: 6.5pt, fill: quiet)
  grid(
    columns: (auto, 1fr),
    rows: (13mm, auto),
    column-gutter: 1mm,
    row-gutter: 2mm,
    align(right, stack(trend.top, 1fr, trend.bottom)),
    block(width: 100%, height: 13mm, stroke: (y: rule), {
      for part in trend.segments { place(line(start: at(part.start), end: at(part.end), stroke: (paint: brand, thickness: 1.1pt, cap: "round"))) }
      for point in trend.dots { dot(point, 0.5mm, brand) }
      if trend.last != none { dot(trend.last, 0.8mm, if figure.cell.verdict == "worse" { alarm } else { brand }) }
    }),
    grid.cell(colspan: 2)[#said.first_month #h(1fr) #said.last_month],
  )
})
#let tile(figure) = stack(
  spacing: 3.2mm,
  text(size: 9pt, figure.name),
  [#text(size: 17pt, weight: "bold", figure.cell.value) #text(size: 12pt, arrow(figure.cell))],
  small[#words.before #figure.cell.before],
)
#let tiles(cells) = block(breakable: false, grid(columns: (1fr,) * cells.len(), gutter: 2mm, inset: (x: 2.2mm, y: 3.5mm), fill: pale, ..cells))

== #words.key-figures #h(1fr) #text(weight: "regular", small(said.ratings_note))
#tiles(said.key_figures.map(figure => stack(spacing: 4mm, tile(figure), line-chart(figure))))

== #words.attention
#if said.concerns_note != "" { block(below: 2mm, said.concerns_note) }
#for (index, concern) in said.concerns.enumerate() {
  block(breakable: false, spacing: 0mm, inset: (y: 4mm), stroke: (top: if index > 0 { rule }), grid(
    columns: (6mm, 1fr, 26mm),
    column-gutter: 3mm,
    move(dy: -1.3mm, box(width: 6mm, height: 6mm, radius: 3mm, fill: brand, align(center + horizon, text(fill: white, weight: "bold", str(index + 1))))),
    stack(
      spacing: 3mm,
      text(size: 12.5pt, weight: "bold", concern.title),
      text(size: 9.5pt, concern.reasons.join(" ", default: "")),
      [#text(fill: quiet, words.responsible) #h(1mm) #text(weight: "bold", fill: brand, concern.responsible)],
    ),
    align(right, stack(
      spacing: 2.3mm,
      text(size: 22pt, weight: "bold", fill: alarm, concern.number),
      text(size: 8.5pt, concern.unit),
      if concern.before != "" { small[#words.before #concern.before] },
    )),
  ))
}

#pagebreak(weak: true)
== #words.other-figures
#tiles(said.other_figures.map(tile))
#if said.records != "" { par(said.records) }

#block(breakable: false, above: 8mm, {
  heading(level: 2, words.indicators)
  set text(size: 8.5pt)
  table(
    columns: (32mm, auto, auto, 1fr),
    align: (left, right, right, left),
    inset: (x: 1.6mm, y: 1.7mm),
    stroke: (_, y) => (bottom: if y == 0 { 0.8pt + brand } else { rule }),
    table.header(..said.indicator_columns.map(name => text(weight: "bold", fill: brand, name))),
    ..said.indicators.map(row => (row.name, strong(row.value), row.before, small(row.definition))).flatten()
  )
})

// the numbers beside a bar say the same, so it is left out for those who cannot see it
#let bar(percent) = pdf.artifact(block(width: 100%, height: 2.6mm, fill: rgb("#f3b9b1"), rect(width: percent * 1%, height: 100%, fill: brand)))
#let unknown = pdf.artifact(line(length: 100%, stroke: (paint: quiet, thickness: 0.8pt, dash: "dotted")))
#let shares(rows) = if rows != () {
  grid(columns: (34mm, 1fr, 13mm), column-gutter: 2mm, row-gutter: 2.6mm, align: (left + horizon, horizon, right + horizon), ..rows.flatten())
}
#let chart(chart) = block(breakable: false, {
  set text(size: 8pt)
  block(below: 3mm)[#text(size: 9.5pt, weight: "bold", chart.title) #h(1fr) #small(chart.note)]
  shares(chart.bars.map(row => (par(leading: 0.4em, row.name), bar(row.percent), [#arrow(row.cell) *#row.cell.value*])))
  if chart.unranked_note != "" { block(above: 4mm, below: 3mm, small(chart.unranked_note)) }
  shares(chart.unranked.map(row => (par(leading: 0.4em, row.name), unknown, small(row.bound))))
})

#if said.charts != () {
  heading(level: 2, words.charts)
  grid(columns: (1fr, 1fr), column-gutter: 9mm, row-gutter: 8mm, ..said.charts.map(chart))
}

#block(breakable: false, above: 8mm, {
  heading(level: 2, words.history)
  set text(size: 8.5pt)
  table(
    columns: (1.4fr, ..said.key_figures.map(_ => 1fr)),
    align: (x, _) => if x == 0 { left } else { right },
    inset: (x: 0.7mm, y: 1.5mm),
    stroke: (_, y) => (bottom: if y == 0 { 0.8pt + brand } else { rule }),
    table.header(..(words.month, ..said.key_figures.map(figure => figure.name)).map(name => text(weight: "bold", fill: brand, name))),
    ..said.months.enumerate().map(((index, month)) => (month, ..said.key_figures.map(figure => figure.values.at(index)))).flatten()
  )
})

#let table-row(row, weight) = (
  text(weight: weight, row.name),
  ..row.cells.map(cell => [#box[#if cell.verdict != "" { arrow(cell) }#text(weight: weight, cell.value)] \ #text(size: 7pt, fill: quiet, cell.before)]),
)
#for part in said.tables {
  heading(level: 2, [#part.title #h(1fr) #text(weight: "regular", small(words.table-note))])
  set text(size: 8.5pt)
  set par(leading: 0.5em)
  set table.cell(breakable: false)
  table(
    columns: (1fr, ..said.columns.map(_ => if said.columns.len() > 10 { 13.6mm } else { 14.4mm })),
    align: (x, y) => (if x == 0 { left } else { right }) + (if y == 0 { bottom } else { top }),
    inset: (x: 0.7mm, y: 1.8mm),
    stroke: (_, y) => (bottom: if y == 0 { 0.8pt + brand } else { rule }),
    fill: (_, y) => if y == 1 { pale },
    table.header(..(part.heading, ..said.columns).map(name => text(size: if said.lang == "en" { 6.5pt } else { 7.2pt }, weight: "bold", fill: brand, name))),
    ..table-row(said.total, "bold"),
    ..part.rows.map(row => table-row(row, "regular")).flatten()
  )
}

== #words.definitions
#set text(size: 8pt)
#grid(
  columns: (27mm, 1fr),
  column-gutter: 2mm,
  row-gutter: 2.6mm,
  ..said.definitions.map(definition => (strong(definition.name), text(fill: quiet, definition.text))).flatten().map(grid.cell.with(breakable: false))
)
