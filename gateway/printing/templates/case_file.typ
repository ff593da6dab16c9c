// A case file for a reader: sections of tables, whose rows have a label and lines. All text comes as data.
#let data = json(bytes(sys.inputs.said))
#let quiet = rgb("#484949")

#set document(title: data.title + " " + data.number, date: datetime(..data.day))
#set text(font: data.fonts, lang: data.lang, region: data.region, size: 10pt, cjk-latin-spacing: auto)
#show regex("[‘’“”]"): set text(features: data.quote_features)
#set par(leading: 0.7em)
#set page(paper: "a4", margin: (left: 26mm, rest: 20mm), footer: context text(size: 8pt, fill: quiet)[
  #data.title #data.number #h(1fr) #counter(page).display("1 / 1", both: true)
])
#show heading.where(level: 1): set block(above: 8mm, below: 3mm)
#show heading.where(level: 2): set text(size: 10.5pt)
// An empty box lets a long word break. `long_words.typ` measures each cell, which is too slow for thousands of rows.
#show regex("[!-~]{40,}"): word => word.text.clusters().join(box())
#let long-label = regex("[!-~]{22,}")
#let row-label(label) = {
  show long-label: word => word.text.clusters().join(box())
  text(fill: quiet, label)
}

#text(size: 20pt, weight: "bold", data.title)

#text(fill: quiet, data.lead)

#for section in data.sections {
  heading(level: 1, section.title)
  for (title, rows) in section.tables {
    if title != "" { heading(level: 2, title) }
    table(
      columns: (46mm, 1fr),
      inset: (left: 0mm, right: 3mm, y: 2mm),
      stroke: (x, y) => (bottom: 0.5pt + luma(190)),
      ..rows.map(((label, value)) => (row-label(label), value)).flatten()
    )
  }
}
