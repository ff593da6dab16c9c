"""Cases that are filed at one hall and decided in another region (跨域通办), and the record of who passed on their
paper documents."""
