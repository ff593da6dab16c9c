"""The catalogue of service items.

`service_item` is what the rest of `cases` reads. `validation` holds the rules; `store` and `publishing` keep versions;
`yaml_loader` and `data_import` read items; `search` finds them; `cache` is the catalogue of a running process.
"""
