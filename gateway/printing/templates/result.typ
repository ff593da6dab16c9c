// One A4 page or more. All that it says comes as data, never as markup: what people wrote is not run.
#import "column_widths.typ": list-ranges, share-width
#import "long_words.typ": broken

#let said = json(bytes(sys.inputs.said))
#let brand = rgb(said.colour)
#let quiet = rgb("#484949")
#let margin = (x: 24mm, top: 26mm, bottom: 30mm)

#set document(title: (said.service, said.title).filter(part => part != none).join(" "), author: said.department, date: datetime(..said.day))
#set text(
  font: said.fonts,
  lang: said.lang,
  region: said.region,
  size: 10.5pt,
  // what these two have not is rare, and in one of many small files
  fallback: true,
  cjk-latin-spacing: auto,
)
#show regex("[‘’“”]"): set text(features: said.quote_features)
#set par(leading: 0.8em, spacing: 1.1em, justify: false)
#set page(
  paper: "a4",
  margin: margin,
  background: pdf.artifact(place(center + horizon, rect(width: 100% - 20mm, height: 100% - 20mm, stroke: 1.2pt + brand, inset: 1.4mm, rect(width: 100%, height: 100%, stroke: 0.4pt + brand)))),
  header: context if counter(page).get().first() > 1 {
    text(size: 9pt, fill: quiet)[#said.title #h(1fr) #said.number-label #said.number]
  },
  footer: context align(center, text(size: 8pt, fill: quiet)[#if said.platform != "" [#said.platform #h(1em) ]#said.footer #h(1em) #counter(page).display("1 / 1", both: true)]),
)
#show heading.where(level: 1): it => align(center, block(above: 6mm, below: 4mm, text(size: said.title-size * 1pt, weight: "bold", fill: brand, it.body)))
#show heading.where(level: 2): it => block(above: 6mm, below: 3mm, sticky: true, text(size: 12pt, weight: "bold", it.body))

#let opening = {
  align(center, text(size: 12pt, weight: "bold", said.department))
  if said.service != none {
    align(center, block(above: 6mm, broken(text(size: 15pt, weight: "bold", fill: brand, said.service))))
  }
  heading(level: 1, said.title)
  align(center, text(fill: quiet)[#said.number-label #said.number])
  v(4mm)
  let lines = for line in said.lines { broken(par(line)) }
  if said.photo == none { lines } else {
    grid(columns: (1fr, 28mm), column-gutter: 8mm, lines, image(bytes(said.photo), format: "svg", width: 28mm, alt: said.photo-alt))
  }
}

#let rows(rows, has-header: true) = if rows.len() > 0 {
  set par(leading: 0.65em)
  let header = table.header(
    ..said.columns.map(each => table.cell(fill: rgb(said.pale), text(size: 9pt, weight: "bold", fill: brand, each)))
  )
  table(
    columns: (34%, 1fr),
    inset: (x: 3mm, y: 2.6mm),
    stroke: (x, y) => (bottom: 0.5pt + luma(190), top: if y == 0 and has-header { 0.8pt + brand } else { none }),
    ..if has-header { (header,) },
    ..rows.map(row => (broken(text(weight: "bold", row.at(0))), broken(row.at(1)))).flatten()
  )
}

// The end of the text is sticky, so that no seal is on a page without any of it (GB/T 9704-2012, 7.3.5.5).
#let body(has-pages) = {
  opening
  if has-pages and said.parts.len() == 0 and said.rows.len() > 1 {
    // a single row cannot be sticky, only a table
    rows(said.rows.slice(0, -1))
    block(above: 0pt, sticky: true, rows(said.rows.slice(-1), has-header: false))
  } else {
    rows(said.rows)
  }
  if said.valid != none { block(above: 5mm, inset: (x: 3mm), sticky: true, text(weight: "bold", said.valid)) }
  for (at, part) in said.parts.enumerate(start: 1) {
    heading(level: 2, part.title)
    for (number, line) in part.lines.enumerate(start: 1) {
      block(sticky: at == said.parts.len() and number == part.lines.len(), broken(par(line)))
    }
  }
}

// gateway/official_seals/seal_position.py finds the date and puts the seal over it: 40 mm wide, from 32 mm above the middle of
// the date to 8 mm below. This block keeps that space free of everything but the issuer and the date.
#let closing = block(above: 4mm, breakable: false, grid(
  columns: (74mm, 1fr),
  column-gutter: 4mm,
  align: (left + bottom, center + bottom),
  if said.qr == none { text(size: 9pt, fill: quiet, said.verify) } else {
    set text(size: 8pt, fill: quiet)
    set par(leading: 0.6em, spacing: 0.6em)
    grid(
      columns: (28mm, 1fr),
      column-gutter: 2.5mm,
      align: left + horizon,
      image(bytes(said.qr), format: "svg", width: 28mm, alt: said.qr-alt),
      [#said.verify #parbreak() #broken(link(said.address, said.shown-address)) #parbreak() #said.code-label \ #text(size: 9pt, weight: "bold", said.code)],
    )
  },
  pad(top: 25mm, bottom: 7mm, {
    set par(spacing: 0.8em)
    par(text(weight: "bold", said.issuer))
    par(said.issued)
  }),
))

#context {
  let (width, height) = (page.width - 2 * margin.x, page.height - margin.top - margin.bottom)
  let has-pages = measure(body(false) + closing, width: width).height > height
  body(has-pages)
  if not has-pages { v(1fr) }
  closing
}

// A record's rows. If they do not fit upright, they are printed across the page.
#let entries(annex) = context {
  let inset = 1.6mm
  let ranges = list-ranges(annex, inset)
  let least = ranges.map(range => range.least).sum()
  let is-flipped = least > page.width - 2 * margin.x
  let width = (if is-flipped { page.height } else { page.width }) - 2 * margin.x
  // Eight amounts of twelve digits need smaller type even then.
  let scale = calc.min(1, width / least)
  set page(flipped: true) if is-flipped
  heading(level: 2, annex.title)
  block(sticky: true, annex.note)
  set text(size: scale * 1em)
  table(
    columns: share-width(ranges, width / scale).map(column => column * scale),
    align: annex.formats.map(format => if format == "amount" { right } else { left }),
    inset: inset * scale,
    stroke: 0.5pt + luma(190),
    table.header(..annex.columns.map(title => table.cell(fill: rgb(said.pale), broken(text(weight: "bold", fill: brand, title), shortest: 6)))),
    ..annex.rows.map(row => row.zip(ranges).map(((cell, range)) => table.cell(breakable: false, if range.wraps { broken(cell, shortest: 6) } else { cell }))).flatten()
  )
}

#if said.annex.len() > 0 { pagebreak(weak: true) }
#for annex in said.annex {
  set text(size: 9pt)
  set par(leading: 0.65em)
  if "formats" in annex {
    entries(annex)
    continue
  }
  heading(level: 2, annex.title)
  table(
    columns: (auto, ..annex.columns.slice(1).map(_ => 1fr)),
    inset: 2mm,
    stroke: 0.5pt + luma(190),
    table.header(..annex.columns.map(title => table.cell(fill: rgb(said.pale), broken(text(weight: "bold", fill: brand, title))))),
    ..annex.rows.flatten().map(broken)
  )
}
