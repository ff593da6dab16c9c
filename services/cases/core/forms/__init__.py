"""The encryption of filed forms at rest."""
