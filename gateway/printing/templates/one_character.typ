// Whether a document can show this character. A file, because the compiler finds a template in memory only once.
#set document(title: "-")
#set text(font: ("Noto Sans SC", "Noto Sans TC"), lang: "zh")
#sys.inputs.said
