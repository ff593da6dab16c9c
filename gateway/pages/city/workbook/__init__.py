"""The workbook with a city's regions, departments, halls and staff. The pages and the command line share this code.

`importer` compares a workbook with the platform and saves it, and `report` puts the result into words. Workbooks are
read and written in the sandbox (`sandbox_tasks`), so only that process loads `reader`, `import_plan` and `writer`.
"""
