"""The frame around every page: the navigation, the staff's sidebar, and their badges and banners."""
