"""The checked questions of paper forms. They are stored beside the sources, so that imports go on updating these."""
