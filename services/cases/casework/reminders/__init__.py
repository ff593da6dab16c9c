"""Reminds applicants of what they still have to do: answer a request, collect the result, renew the certificate."""
