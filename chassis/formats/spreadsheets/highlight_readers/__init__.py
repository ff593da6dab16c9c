"""Comments, drawings and colours. Only lists of payments show them, so a second pass over the workbook reads them."""
