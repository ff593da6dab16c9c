"""From draft to case: drafts, eligibility, joint applications, and submission."""
