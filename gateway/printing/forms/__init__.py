"""The PDF of a form that is filled in online: the redrawn blank with its answers, or a plain list of them."""
