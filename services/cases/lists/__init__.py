"""Lists of cases with filters, search and export. With keyset pagination, a page takes the same time however many cases
there are."""
