"""What an officer has typed into the draft of a result, and not yet issued.

It is not validated, and only prefills the officer's page. In the draft itself, API clients would issue it unseen.
"""
