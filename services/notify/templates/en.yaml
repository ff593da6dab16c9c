# One entry for each event: subject and body, the same for inbox and mail. Variables: number (of the case), item (its name), link (the
# case's page), progress (where anybody with its code follows it). What is known only when a message is sent, and empty in the inbox:
# missing (a list of what was asked for, one a line), until (the last day for it), by (the same without the year, for titles), due (the day of the promised decision), checked_by (when we say
# whether the documents are complete), delivery (download, counter, post), valid_until (of a certificate). The mail puts a greeting before the body and a line after it (mail); it has the variables name (may
# be empty) and body besides.
mail: |
  {{ "Dear " ~ name ~ "," if name else "Hello," }}

  {{ body }}

  {{ link }}
  {% if progress %}

  Check the progress without signing in: {{ progress }}
  {% endif %}

  {{ platform }}
  This email was sent automatically. Please do not reply to it.

# a one-time code, by mail. Variables: code, minutes
code:
  subject: "Your code: {{ code }}"
  body: |
    Your code is {{ code }}. It is valid for {{ minutes }} {{ "minute" if minutes == 1 else "minutes" }}, and works once.

    Enter the code on the page where you asked for it. Do not tell it to anybody: our staff never ask for it. If you did not ask for a code, you do not need to do anything.

    {{ platform }}
    This email was sent automatically. Please do not reply to it.

# to an address that gets no code, because it has an account
taken:
  subject: "This email address already has an account"
  body: |
    Somebody asked for a code to use this email address for their own account. We sent no code, because the email address already has an account.

    If it was you: go back to the page and sign in. If you have forgotten your password, you can set a new one from the sign-in page.

    If the account belongs to somebody else: use another email address or your phone number, or come to a counter.

    If you did not ask for a code, you do not need to do anything. Nobody has seen or changed anything in your account.

    {{ platform }}
    This email was sent automatically. Please do not reply to it.

# in the HTML of every mail: the name at its top, and the button over a link
html:
  platform: OneHall
  button: Open the page

# the second paragraph of the text if somebody has acted for the applicant. Variable: name
helped:
  case.submitted: "{{ name }} submitted this application for you."
  case.corrected: "{{ name }} completed this application for you."
  case.supplied: "{{ name }} handed in the documents for you."
  case.withdrawn: "{{ name }} withdrew this application for you."
  other: "{{ name }} did this for you."

# added to the reminder of a licence whose legal deadline is known. Variables: until, by
renewal:
  ahead-subject: "Renew by {{ by }}"
  ahead: "By law, your application to renew it must reach us by {{ until }}."
  passed-subject: "Renewal was due by {{ by }}"
  passed: "The legal deadline to apply for a renewal was {{ until }}, and has passed. If you have not applied yet, do so at once. The office may ask you to apply for a new licence instead."

# for WeChat, which shows 20 characters: replaces each subject that needs more to say what has happened
short-subjects:
  offer.made: Confirm your offer
  case.submitted: Application received
  case.accepted: Work has begun
  case.correction-requested: Something is missing
  case.photo-requested: We need your photo
  question.asked: We have a question
  case.corrected: Corrections received
  case.approved: Application approved
  case.answered: Enquiry answered
  case.acknowledged: Receipt is ready
  case.refused: Application refused
  case.withdrawn: Withdrawn as asked
  case.provisionally-accepted: Begun, documents due
  case.supplied: Documents received
  case.not-accepted: We cannot process it
  case.suspended: Application paused
  case.appointment-made: New appointment
  case.appointment-moved: Appointment changed
  case.appointment-off: Appointment is off
  case.resumed: Work continues
  case.delegated: Another office helps
  case.passed-on: Documents on the way
  case.papers-returned: Documents are back
  case.transferred: Now at right office
  case.delivered: Result given or sent
  work.delivery-undone: Result still waiting
  case.result-revoked: Result now invalid
  case.evidence-answered: Check your document
  case.evidence-overdue: A document is late
  case.limit-extended: We need more time
  case.limit-moved: Dates have changed
  case.lapsed: Ended, not complete
  case.reopened: Application reopened
  case.reopened-revoked: Result now invalid
  case.reopened-restored: Old result is back
  case.result-revoked-restored: Old result is back
  reminder.apply-now: You can apply now
  reminder.answer-due: Still not complete
  reminder.appointment: Appointment soon
  reminder.step-due: It is your turn
  joint.part-not-begun: Part will not start
  reminder.result-waiting: Collect your result
  reminder.certificate-ending: Certificate expiring
  ticket.moved: "Now at {{ starts_at }}"
  ticket.tomorrow: "Come on {{ starts_at }}"
  ticket.cancelled: Booking cancelled
  ticket.unavailable: Please book again
  ticket.withdrawn: Booking cancelled
  ticket.relocated: Hall has new address
  ticket.hall-closed: Closed, book again
  ticket.near: "{{ queue_number }}, get ready"
  draft.expiring: Draft ends in 3 days
  draft.item-withdrawn: Service has closed
  external-case.submitted: Application received
  external-case.changed: Status has changed
  external-case.needs-applicant: Something is missing
  external-case.approved: Application approved
  external-case.refused: Not successful
  external-case.ended: Application ended
  draft.expired: Draft deleted
  rating.reminded: Please rate us
  rating.reply-not-counted: Reply not counted
  message.received: Message received
  message.handed-on: Message forwarded
  message.prolonged: Answer takes longer
  message.merged: Others wrote, too
  message.answered: Message answered
  message.corrected: Answer corrected
  message.referred: Ask another office
  message.closed: Message closed
  message.published: Answer published
  message.publication-refused: Message kept private
  rectification.answered: Rating answered
  rectification.settled: Is it solved?
  rectification.closed: Rating reviewed
  rater.answered: Rating answered
  rater.asked: Did you rate us?
  account.registered: Welcome
  account.details-claimed: Check your account
  account.look-answered: Report answered
  account.guardian-added: Guardian recorded
  account.co-guardian-added: New guardian added
  account.guardianship-waiting: Guardian to confirm
  account.guardianship-countersigned: Guardian confirmed
  account.guardianship-ended: Guardianship ended
  account.renamed: Name was changed
  record.read-at-counter: Record looked up
  company.stated: Company was named
  company.invited: Invited by a company
  company.representative-replaced: Your role has ended
  company.member-removed: Your role has ended
  company.rights-changed: Your rights changed
  company.representative-changed: New representative
  case.escalated: Overdue case
  case.escalated-further: Overdue case
  case.escalated-unattended: Overdue case
  message.waiting: Message to answer
  message.dissatisfied: Answer did not help
  message.escalated: Overdue message
  message.escalated-further: Overdue message
  message.escalated-unattended: Overdue message
  rectification.to-confirm: Possible complaint
  rectification.to-verify: New bad rating
  rectification.to-review: Rating to review
  rectification.to-continue: Bad rating returned
  rectification.to-take-over: Ratings to take over
  rectification.escalated: Overdue bad rating
  rectification.escalated-further: Overdue bad rating
  rectification.escalated-unattended: Overdue bad rating
  work.escalating: Do this case today
  work.escalating-department: Claim a case today
  work.escalated: Your case is overdue
  work.given: Case assigned to you
  work.inherited: Cases to take over
  work.messages-inherited: Take over messages
  work.shared: New cases for you
  work.given-department: Case for your office
  work.webhook-failed: Events not delivered
  work.copies-remain: Copies to erase
  certificate.revoked: Certificate revoked
  mandate.agreed: Request agreed to
  mandate.offered: Act for somebody?
  work.guardianship-to-check: Guardian to check
  work.staff-added: Accounts to check
  work.offer-list-to-sign: List to approve
  work.signing-rule-eased: Signing rule changed
  work.unstaffed: Service lacks staff
  work.unstaffed-further: Service lacks staff
  work.item-review-wanted: Change needs review
  work.item-published: Change published
  work.bulletin-submitted: Bulletin to approve
  work.bulletin-returned: Bulletin returned
  work.item-returned: Change returned
  work.item-failed: Change not published
  work.review-wanted: Decision to review
  work.signature-wanted: Decision to sign
  work.proposal-urgent: Review or sign today
  work.proposal-returned: Proposal sent back
  work.proposal-void: Proposal is void
  work.confirmation-wanted: Request to confirm
  work.proposal-returned-department: Proposal sent back
  work.proposal-void-department: Proposal is void
  work.signer-lacking: Nobody can sign
  work.opinion-wanted: Opinion wanted
  work.opinion-wanted-department: Opinion wanted
  work.opinion-given: Opinion arrived
  work.opinion-missed: Opinion is overdue
  work.opinion-ended: Opinion not needed
  work.opinion-ended-department: Opinion not needed
  work.call-wanted: Call the applicant
  work.call-wanted-department: Call the applicant
  work.appointment-off: Appointment is off
  work.appointment-off-department: Appointment is off
  work.seal-refused: Result has no seal
  work.seal-refused-department: Result has no seal
  work.seals-refused: Seals are refused
  work.renewal-due: Decide this renewal
  work.renewal-due-department: Decide this renewal
  work.payment-unconfirmed: Check this payment
  work.basis-lost: Prior approval void
  work.basis-lost-department: Prior approval void

events:
  case.submitted:
    subject: "We have received your application: {{ item }}"
    body: |
      We have received your application for "{{ item }}". Its number is {{ number }}.

      We check your application next. If it is complete, we begin work. If something is missing, we tell you everything at once{% if checked_by %}, by {{ checked_by }}{% endif %}. If you still have to hand in documents, open your application: it lists them. We begin work when we have them all.

      Open your application at any time to check the progress. We also tell you when there is news.

  case.accepted:
    subject: "Work on your application has begun: {{ item }}"
    body: |
      Your application for "{{ item }}" ({{ number }}) is complete, and we have begun work on it.

      {% if step %}
      The next step is yours: {{ step }}. Open your application to see what to do.
      {% elif later_step %}
      {% if due %}
      We have promised you a decision by {{ due }}.

      {% endif %}
      A later step is yours: {{ later_step }}. We will tell you when. The time limit is paused while we wait for you.
      {% elif due %}
      We have promised you a decision by {{ due }}. You do not need to do anything until then.
      {% else %}
      We will tell you if you need to do anything, and as soon as there is a decision.
      {% endif %}

  case.correction-requested:
    subject: "Your application needs something more{% if by %} by {{ by }}{% endif %}: {{ item }}"
    body: |
      Something in your application for "{{ item }}" ({{ number }}) is missing or needs to be corrected.

      {{ missing }}

      {% if until %}
      Please send it by {{ until }}, on the page of your application or at a counter. If we do not receive it by then, your application ends, and you have to apply again.
      {% else %}
      Please open your application. It lists everything that we need, all at once. After you have sent it, we continue with your application: you do not have to apply again.
      {% endif %}

  case.photo-requested:
    subject: "We need your photo for the certificate: {{ item }}"
    body: |
      Your application for "{{ item }}" ({{ number }}) is complete except for your photo. The certificate shows it.

      Have it taken at a counter, or add it on the page of your application. Your application stays open in the meantime, and you do not have to apply again.

  question.asked:
    subject: "We have a question for you: {{ item }}"
    body: |
      We have a question about your application for "{{ item }}" ({{ number }}).

      Open your application to read and answer it, or answer by phone or at a counter. We keep working on it in the meantime.

  question.answered:
    subject: "We have your answer: {{ item }}"
    body: |
      We have your answer about your application for "{{ item }}" ({{ number }}). You can read it on the page of your application.

  case.corrected:
    subject: "We have received your corrections: {{ item }}"
    body: |
      We have received your corrections for "{{ item }}" ({{ number }}), and continue with your application.

      {% if step %}
      The next step is yours: {{ step }}. Open your application to see what to do.
      {% else %}
      You do not need to do anything now. We will tell you when there is news.
      {% endif %}

  case.approved:
    subject: "Your application has been approved: {{ item }}"
    body: |
      Your application for "{{ item }}" ({{ number }}) has been approved.

      {% if collection == "payment" %}
      The office will pay the money. You do not need to collect a document. You can download the decision from your application.
      {% elif collection == "to-send" %}
      The paper document will be sent to the hall where you applied. Do not go there yet: we will tell you when it has arrived.
      {% elif collection == "post" %}
      We will send you the result by post. There is nothing to collect.
      {% elif collection == "unannounced" %}
      You can download the result from your application. If there is a document to collect, we will tell you when it is ready.
      {% elif "download" in delivery and "counter" in delivery %}
      You can download the result from your application now, or collect it at the counter. Bring your identity document to the counter.
      {% elif "download" in delivery %}
      You can download the result from your application now.
      {% elif "counter" in delivery %}
      Please collect the result at the counter, and bring your identity document.
      {% elif "post" in delivery %}
      We send you the result by post. You do not need to do anything.
      {% else %}
      Open your application to see the result and what comes next.
      {% endif %}
      {% if collect_at and "counter" in delivery %}

      Where to collect it: {{ collect_at }}
      {% endif %}

  case.answered:
    subject: "Your enquiry has been answered: {{ item }}"
    body: |
      Your enquiry "{{ item }}" ({{ number }}) has been answered.

      Open your application to see whether you can read the answer online. You can also collect it at the counter with your identity document.

  case.acknowledged:
    subject: "Your receipt is ready: {{ item }}"
    body: |
      The office has recorded what you sent for "{{ item }}" ({{ number }}).

      You can download the receipt from your application. There is nothing to collect.

  collection.announced:
    subject: "Ready to collect: {{ item }}"
    body: |
      The result of "{{ item }}" ({{ number }}) is ready.

      Please collect it at the counter, and bring your identity document. Your application says where and when.
      {% if collect_at %}

      Where to collect it: {{ collect_at }}
      {% endif %}

  case.refused:
    subject: "Your application has been refused: {{ item }}"
    body: |
      We are sorry: your application for "{{ item }}" ({{ number }}) has been refused.

      Open your application to read the reasons, or ask at a counter with your identity card. You can apply again when you meet the conditions.

      Your application also says what you can do if you do not agree.

  case.withdrawn:
    subject: "Your application has been withdrawn: {{ item }}"
    body: |
      Your application for "{{ item }}" ({{ number }}) has been withdrawn. We no longer work on it.

      You can apply again at any time.

  # to who has the role in the department (department: its code)
  case.escalated:
    subject: "Overdue case, please follow up: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") of your department is past its promised limit. Its officers had a few more days, and have still not decided it.

      Open the case to see who it is assigned to, and ask what is holding it up. You can also assign it to somebody else there. In your worklist, "Escalated" shows all cases that you have to follow up.

  # to operators: it is their level
  case.escalated-further:
    subject: "Overdue case, please contact the department: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") of the {{ department }} is past its promised limit. We told the department, and the case is still not decided.

      Please contact the department. Operators cannot see the case itself.

  # to operators: nobody in the department has the role
  case.escalated-unattended:
    subject: "Overdue case, and no supervisor in {{ department }}: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") of the {{ department }} is past its promised limit. A supervisor of the department should follow it up, but nobody there has this role.

      Please contact the department, and give somebody there the role.

  # to the officer who has the case in hand, on the last working day before others are told
  work.escalating:
    subject: "Please do this case today: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") is assigned to you. Please decide it today, or accept it today if it is new. Otherwise we tell your supervisors.

      If you cannot do it today, open the case and assign it to a colleague.

  # to the officers of the department if nobody has the case in hand: not in the inbox
  work.escalating-department:
    subject: "Please claim this case today: {{ item }} ({{ number }})"
    body: |
      Nobody in your department has claimed case {{ number }} ("{{ item }}"). It has to be decided today, or accepted today if it is new. Otherwise we tell your supervisors.

      Please open the case and claim it.

  # to the officer who has the case in hand
  work.escalated:
    subject: "Overdue case, and your supervisors know: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") is assigned to you. It is so late that we have told your supervisors.

      Please do it before your other cases. If something is holding you up, tell your supervisor what it is.

  # to the officer that a case was assigned to
  work.given:
    subject: "A case was assigned to you: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") is now assigned to you.

      Open the case to see its limit and all documents. If it is not for you, release it there or assign it to a colleague.

  work.webhook-failed:
    subject: "Your department's system lacks events: {{ number }}"
    body: |
      The webhook {{ number }} has not accepted some events for a day, and we have stopped trying. Your system may lack cases, or show an old state.

      Please tell whoever runs it. Once it works, open the subscription and send all failed events again. We do not write again for each further event.

  work.copies-remain:
    subject: "Erase your own systems' copies: {{ item }} ({{ number }})"
    body: |
      Two officers have erased a file or text from case {{ number }} ("{{ item }}").

      If one of your department's own systems or its archive has downloaded this case, it still has a copy. Open "Erase a file or text" in the case to see what was erased, and ask whoever runs the system to erase it there too.

  work.staff-added:
    subject: "Staff accounts of your department have changed"
    body: |
      Somebody has been given a role in your department, or an operator has corrected or reset an account, or issued its invitation again.

      Please check the list. If somebody on it does not work here, or did not ask for the change, tell an auditor and have the account disabled.

  work.offer-list-to-sign:
    subject: "Please review a list of offers: {{ item }}"
    body: |
      A colleague has uploaded a list of people who are entitled to "{{ item }}". A signer must approve it before they get their offers.

      If there are several signers, one of you is enough.

  work.signing-rule-eased:
    subject: "Your office's rule for signatures has changed"
    body: |
      A supervisor has reduced the number of people that some decisions take, has let your department's own system decide a service, has resumed automatic approval, has removed you as a signer, or has named themselves as a reviewer or signer.

      Please check the rule's page. Cases filed earlier keep the steps that they needed.

  work.unstaffed:
    subject: "No officer works on {{ item }}"
    body: |
      The {{ department }} has no officer for {{ item }}, and perhaps for further services in the same district. Deadlines keep running.

      Please ask the platform's operator to appoint one.

  work.unstaffed-further:
    subject: "No officer works on {{ item }}"
    body: |
      The {{ department }} has no officer for {{ item }}, and perhaps for further services in the same district. Deadlines keep running.

      Please appoint one, or name a successor for the office. The command onehall doctor names the services.

  work.inherited:
    subject: "Your office has cases to take over"
    body: |
      Open cases have moved to your office, or their officer can no longer work on them. Their time limits keep running.

      Open the worklist, and claim the cases that nobody has, or assign them to colleagues.

  # to the officer that several cases were assigned to at once. `number` is how many
  work.shared:
    subject: "{{ number }} cases were assigned to you"
    body: |
      {{ number }} cases are now assigned to you. They are in your worklist, with the one that is due first at the top.

      If a case is not for you, open it and release it, or assign it to a colleague.

  # to the officers of the department that a case was passed to
  work.given-department:
    subject: "A case was passed to your department: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") was passed to your department. Nobody has claimed it yet.

      Open the case to claim it, or to assign it to a colleague. Its limit stays the same.

  work.review-wanted:
    subject: "Please review: {{ item }} ({{ number }})"
    body: |
      A colleague has proposed a decision on case {{ number }} ("{{ item }}").

      Please read it, then pass it on for signature or send it back. If there are several reviewers, one of you is enough.

  work.signature-wanted:
    subject: "Please sign: {{ item }} ({{ number }})"
    body: |
      A proposed decision on case {{ number }} ("{{ item }}") is waiting for your signature.

      Please read it, then sign it or send it back. If there are several signers, one of you is enough.

  work.proposal-urgent:
    subject: "Please review or sign today: {{ item }} ({{ number }})"
    body: |
      The proposed decision on case {{ number }} ("{{ item }}") is still waiting for you. The deadline is near or has passed.

      Please deal with it today. The clock keeps running until the decision is signed.

  work.proposal-returned:
    subject: "Your proposal was sent back: {{ item }} ({{ number }})"
    body: |
      Your proposed decision on case {{ number }} ("{{ item }}") was sent back.

      Open the case to read why, and propose again when you are ready. The clock keeps running.

  work.proposal-void:
    subject: "Your proposal is void: {{ item }} ({{ number }})"
    body: |
      Your proposed decision on case {{ number }} ("{{ item }}") can no longer be signed, because something has changed since you proposed it.

      Please check the case. If it still needs a decision, propose again.

  work.confirmation-wanted:
    subject: "Please confirm or decline: {{ item }} ({{ number }})"
    body: |
      A colleague wants to undo the decision on case {{ number }} ("{{ item }}"). That needs a signer.

      Open the case to read why, then confirm or decline. If there are several signers, one of you is enough.

  work.proposal-returned-department:
    subject: "A proposal was sent back: {{ item }} ({{ number }})"
    body: |
      The proposed decision on case {{ number }} ("{{ item }}") was sent back.

      Nobody has this case. Please claim it, and propose again. The clock keeps running.

  work.proposal-void-department:
    subject: "A proposal is void: {{ item }} ({{ number }})"
    body: |
      The proposed decision on case {{ number }} ("{{ item }}") can no longer be signed, because something has changed.

      Nobody has this case. Please claim it, and propose again. The clock keeps running.

  work.signer-lacking:
    subject: "Nobody can review or sign: {{ item }} ({{ number }})"
    body: |
      The proposed decision on case {{ number }} ("{{ item }}") is waiting, but nobody can review or sign it. Nobody is named, or those named have left, have acted in it already, or are related to it.

      Please name another reviewer or signer. The clock keeps running.

  # to the officer who is asked for an opinion on a case
  work.opinion-wanted:
    subject: "You are asked for an opinion: {{ item }} ({{ number }})"
    body: |
      A colleague asks for your opinion on case {{ number }} ("{{ item }}").

      Open the case to read the question and the last day for your answer. The case stays with your colleague.

  # to the officers of the department that is asked
  work.opinion-wanted-department:
    subject: "Your department is asked for an opinion: {{ item }} ({{ number }})"
    body: |
      Another department asks yours for an opinion on case {{ number }} ("{{ item }}").

      Open the case to read the question and the last day for the answer. One answer from your department is enough. The other department keeps the case.

  work.item-review-wanted:
    subject: "A change waits for review: {{ item }}"
    body: |
      A colleague has submitted a change to "{{ item }}".

      Read it, and approve or return it. One reviewer is enough.

  work.item-published:
    subject: "The change is published: {{ item }}"
    body: |
      The change to "{{ item }}" was approved and is published.

      Open cases keep their version.

  work.bulletin-submitted:
    subject: "A bulletin waits for approval"
    body: |
      A colleague has written a bulletin. It is published only after somebody else approves it.

      Read it, and approve it or return it with your reason.

  work.bulletin-returned:
    subject: "Your bulletin was returned"
    body: |
      A colleague has returned a bulletin that you wrote. This version is not published.

      Open the bulletin to read why. Then correct it, and submit it again.

  work.item-returned:
    subject: "The change was returned: {{ item }}"
    body: |
      A colleague has returned the change to "{{ item }}".

      Read why, correct it and submit it again.

  work.item-failed:
    subject: "The change was not published: {{ item }}"
    body: |
      The change to "{{ item }}" failed the last check, so nothing was published.

      The draft is still there. Read why, correct it and submit it again.

  work.opinion-given:
    subject: "An opinion has arrived: {{ item }} ({{ number }})"
    body: |
      Somebody was asked for an opinion on case {{ number }} ("{{ item }}"), and has answered.

      Open the case to read the answer.

  work.opinion-missed:
    subject: "An opinion has not arrived in time: {{ item }} ({{ number }})"
    body: |
      Somebody was asked for an opinion on case {{ number }} ("{{ item }}"). Nobody answered by the last day.

      Open the case to decide without the opinion, or to ask again.

  # to whoever was asked
  work.opinion-ended:
    subject: "Your opinion is no longer needed: {{ item }} ({{ number }})"
    body: |
      You were asked for an opinion on case {{ number }} ("{{ item }}"). The question was cancelled, its last day is over, or the case has ended.

      You do not need to answer any more.

  work.opinion-ended-department:
    subject: "A question to your department has ended: {{ item }} ({{ number }})"
    body: |
      Your department was asked for an opinion on case {{ number }} ("{{ item }}"). One of you has answered, the question was cancelled, its last day is over, or the case has ended.

      Nobody needs to answer any more.

  # the applicant has withdrawn the case, so nobody has to go there
  work.call-wanted:
    subject: "Please call the applicant: {{ item }} ({{ number }})"
    body: |
      An important message about case {{ number }} ("{{ item }}") has not reached the applicant.

      The case shows what to tell them. Record the call or your failed attempts there. A time limit for missing documents does not run until then.

  work.call-wanted-department:
    subject: "Please call the applicant: {{ item }} ({{ number }})"
    body: |
      An important message about case {{ number }} ("{{ item }}") of your department has not reached the applicant.

      The case shows what to tell them. Record the call or your failed attempts there. A time limit for missing documents does not run until then.

  work.appointment-off:
    subject: "An appointment does not take place, the case was withdrawn: {{ item }} ({{ number }})"
    body: |
      The applicant has withdrawn case {{ number }} ("{{ item }}"). There was an appointment for it, which does not take place.

      Please tell everybody who wanted to come.

  work.appointment-off-department:
    subject: "An appointment does not take place, the case was withdrawn: {{ item }} ({{ number }})"
    body: |
      The applicant has withdrawn case {{ number }} ("{{ item }}") of your department. There was an appointment for it, which does not take place.

      Please tell everybody who wanted to come.

  work.renewal-due:
    subject: "Decide before the licence ends: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") is assigned to you. It was filed in time, and renews a licence that ends within ten working days. If the case is still waiting for the department then, the renewal counts as approved (Administrative Licensing Law, article 50).

      Open the case to see the last day. It holds whatever the case's own time limit says.

  work.renewal-due-department:
    subject: "A renewal of your department must be decided soon: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") was filed in time, and renews a licence that ends within ten working days. If the case is still waiting for your department then, the renewal counts as approved (Administrative Licensing Law, article 50).

      Open the case to see the last day, and who works on it.

  work.seal-refused:
    subject: "A result has no seal: {{ item }} ({{ number }})"
    body: |
      The seal service has refused to seal the result of case {{ number }} ("{{ item }}"). The applicant can download it only without a seal.

      Open the result to see the reason. When the cause is fixed, press "Try now". If the applicant cannot wait, give them a stamped copy.

  work.seal-refused-department:
    subject: "A result has no seal: {{ item }} ({{ number }})"
    body: |
      The seal service has refused to seal the result of case {{ number }} ("{{ item }}"). The applicant can download it only without a seal.

      Open the result to see the reason. When the cause is fixed, press "Try now". If the applicant cannot wait, give them a stamped copy.

  work.seals-refused:
    subject: "The seal service refuses documents"
    body: |
      The seal service has refused to seal a document, or to withdraw a seal. The Platform page shows how many are affected, and the reason.

      Ask whoever runs the service to fix the cause, such as an expired certificate. Then press "Try now" on that page. Otherwise OneHall retries at least hourly on the first day, and daily after that.

  work.payment-unconfirmed:
    subject: "Check before you pay: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") was approved through the API with warnings that nobody has confirmed. It may pay for something twice.

      Open the case to read the warnings, before the money is paid.

  work.basis-lost:
    subject: "An approval that a case needs is no longer valid: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") is part of a combined application. Another part that it needs was approved, and no longer is.

      Open the case to see which part it is, and what you can do.

  work.basis-lost-department:
    subject: "A case of your department has lost what it needs: {{ item }} ({{ number }})"
    body: |
      Case {{ number }} ("{{ item }}") is part of a combined application. Another part that it needs was approved, and no longer is. No officer has this case now.

      Open the case to see which part it is, and what your department can do.

  ticket.booked:
    subject: "Booked {{ starts_at }}: {{ item }}"
    body: |
      Please come to {{ hall }} on {{ starts_at }} for "{{ item }}".

      "My bookings" lists what to bring. You can also move or cancel the booking there.

  ticket.moved:
    subject: "Now at {{ starts_at }}, your booking was moved: {{ item }}"
    body: |
      Please come to {{ hall }} on {{ starts_at }} for "{{ item }}".

      "My bookings" lists what to bring. You can also move or cancel the booking there.

  ticket.tomorrow:
    subject: "Come on {{ starts_at }}, as booked: {{ item }}"
    body: |
      Please come to {{ hall }} on {{ starts_at }} for "{{ item }}".

      "My bookings" lists what to bring. You can also move or cancel the booking there.

  ticket.cancelled:
    subject: "Booking cancelled for {{ starts_at }}: {{ item }}"
    body: |
      Your booking for "{{ item }}" at {{ hall }} on {{ starts_at }} is cancelled.

      You can book again, or take a number in the hall.

  ticket.hall-closed:
    subject: "The hall is closed on {{ starts_at }}, please book another time: {{ item }}"
    body: |
      We are sorry: {{ hall }} is closed that day, so your booking for "{{ item }}" on {{ starts_at }} is cancelled.

      Please choose another time in "My bookings".

  ticket.unavailable:
    subject: "Cancelled: {{ starts_at }}, please book another time: {{ item }}"
    body: |
      We are sorry: {{ hall }} has changed its hours or counters, so your booking for "{{ item }}" on {{ starts_at }} is cancelled.

      Please choose another time in "My bookings".

  ticket.withdrawn:
    subject: "Cancelled: {{ starts_at }}, the service is no longer offered: {{ item }}"
    body: |
      We are sorry: "{{ item }}" is no longer offered, so your booking at {{ hall }} on {{ starts_at }} is cancelled.

      If another service replaces it, the service's page names it.

  ticket.relocated:
    subject: "New address for your booking on {{ starts_at }}: {{ item }}"
    body: |
      The address of {{ hall }} has changed. Your booking for "{{ item }}" on {{ starts_at }} stays.

      Please check the address in "My bookings" before you set out.

  ticket.near:
    subject: "{{ queue_number }}, your turn soon: {{ item }}"
    body: |
      Your number for "{{ item }}" is {{ queue_number }}.

      Please go to the waiting area and watch the board.

  ticket.called:
    subject: "{{ queue_number }} to counter {{ counter }}: {{ item }}"
    body: |
      {{ queue_number }}, please go to counter {{ counter }} for "{{ item }}".

      Please have your ID card ready.

  reminder.apply-now:
    subject: "You can apply from today: {{ item }}"
    body: |
      You asked us to remind you: from today, you can apply for "{{ item }}".

      We have already filled in what we know about you. With your documents ready, it takes a few minutes.

  offer.made:
    subject: "Please confirm your offer: {{ item }}"
    body: |
      You are on the list for "{{ item }}", so you need not apply. Sign in to see the details and the last day, and confirm. You can also bring your ID to any counter.

      This is free. We never ask for your bank password or for a payment.

  draft.expiring:
    subject: "Your draft will be deleted in three days: {{ item }}"
    body: |
      We will delete your draft for "{{ item }}" in three days, because you have not changed it for a while. You have not submitted it, and nobody has read it.

      To keep the draft, open it from "My applications". Then save it or submit it. If you have applied for the same thing since, you do not need the draft.

  draft.item-withdrawn:
    subject: "This service has closed, and you cannot submit your draft: {{ item }}"
    body: |
      We no longer offer "{{ item }}" here, so you cannot submit your draft. We continue with applications that you have already submitted.

      {% if successor %}
      If you still need the service, please apply for the new service "{{ successor }}" instead.
      {% else %}
      If you still need the service, please ask at a service hall.
      {% endif %}

      We delete the draft when it expires. You do not need to do anything about it.

  draft.expired:
    subject: "Your draft has been deleted: {{ item }}"
    body: |
      We have deleted your draft for "{{ item }}" and its attachments. You had not submitted it, and had not changed it for 30 days.

      You can start a new application at any time.
  case.provisionally-accepted:
    subject: "Work has begun, and we still need documents from you{% if by %} by {{ by }}{% endif %}: {{ item }}"
    body: |
      We have the main documents for your application "{{ item }}" ({{ number }}), and have begun work on it. You can send the other documents later.

      {{ missing }}

      {% if until %}
      Please send them by {{ until }}, on the page of your application or at a counter. If we do not receive them by then, your application ends.
      {% else %}
      Open your application to see which documents we still need, and by when. If we do not receive them by then, your application ends.
      {% endif %}

  case.supplied:
    subject: "We have received the missing documents: {{ item }}"
    body: |
      We have received the missing documents for "{{ item }}" ({{ number }}), and continue with your application.

      {% if step %}
      The next step is yours: {{ step }}. Open your application to see what to do.
      {% else %}
      You do not need to do anything now. We will tell you when there is news.
      {% endif %}

  case.not-accepted:
    subject: "We cannot process your application: {{ item }}"
    body: |
      We are sorry: we cannot process your application for "{{ item }}" ({{ number }}).

      Open your application to read the reasons, or ask at a counter with your identity card. You can apply again when you meet the conditions.

      Your application also says what you can do if you do not agree.

  case.suspended:
    subject: "Your application is paused: {{ item }}"
    body: |
      We have paused your application for "{{ item }}" ({{ number }}), for a reason that the law names. The time limit does not run during the pause.

      Open your application to read the reason. We will tell you when we continue.

  # the case is suspended for a site visit, a hearing or the like. `place` and `who` are what the office has written
  case.appointment-made:
    subject: "You have an appointment{% if by %} on {{ by }}{% endif %}: {{ item }}"
    body: |
      We need an appointment with you for your application "{{ item }}" ({{ number }}).

      Day: {{ until }}{% if time %}, {{ time }}{% endif %}

      {% if place %}
      Place: {{ place }}
      {% if who %}

      Who will come: {{ who }}
      {% endif %}
      {% else %}
      The place and who will come are on the page of your application.
      {% endif %}

      If you cannot come, please call us as early as you can. The time limit does not run until we continue.

  case.appointment-moved:
    subject: "Your appointment has changed{% if by %}, it is on {{ by }}{% endif %}: {{ item }}"
    body: |
      The appointment for your application "{{ item }}" ({{ number }}) has changed. Now this applies:

      Day: {{ until }}{% if time %}, {{ time }}{% endif %}

      {% if place %}
      Place: {{ place }}
      {% if who %}

      Who will come: {{ who }}
      {% endif %}
      {% else %}
      The place and who will come are on the page of your application.
      {% endif %}

      Open your application to read our note, if there is one: it may say what to bring.

      If you cannot come, please call us as early as you can.

  case.appointment-off:
    subject: "Your appointment does not take place: {{ item }}"
    body: |
      The appointment{% if until %} on {{ until }}{% endif %} for your application "{{ item }}" ({{ number }}) does not take place. You do not need to come.

      Open your application to see how it continues.

  case.resumed:
    subject: "We continue with your application: {{ item }}"
    body: |
      We are working on your application for "{{ item }}" ({{ number }}) again. The time limit continues with the time that was left.

      {% if step %}
      The next step is yours: {{ step }}. Open your application to see what to do.
      {% else %}
      You do not need to do anything now. We will tell you as soon as there is a decision.
      {% endif %}

  case.delegated:
    subject: "Your application went to another department: {{ item }}"
    body: |
      Another department now works on your application for "{{ item }}" ({{ number }}). The time limit stays the same.

      Open your application to see which department it is.{% if not step %} You do not need to do anything.{% endif %}
      {% if office %}

      Your application is now with: {{ office }}
      {% endif %}

  case.passed-on:
    subject: "Your documents are on their way: {{ item }}"
    body: |
      The documents or the result of "{{ item }}" ({{ number }}) are on their way between the hall where you applied and the department that decides.

      Open your application to see what was sent, and from where to where.{% if not step %} You do not need to do anything now.{% endif %}

  case.papers-returned:
    subject: "Your documents are back at the hall: {{ item }}"
    body: |
      The department has sent the documents for "{{ item }}" ({{ number }}) back to the hall where you applied.

      Open your application to read the reason. The hall now continues with your application, and tells you if it needs anything from you.

  case.transferred:
    subject: "Your application is now with the responsible department: {{ item }}"
    body: |
      Your application for "{{ item }}" ({{ number }}) is now with the department that decides on it. The promised limit stays the same.

      Open your application to see where it went and why. You do not need to apply again.
      {% if office %}

      Your application is now with: {{ office }}
      {% endif %}

  case.delivered:
    subject: "Your result was downloaded, handed over or posted: {{ item }}"
    body: |
      The result of "{{ item }}" ({{ number }}) has been downloaded, handed over or posted.

      Open your application to see which. The post may take a few days. If you do not get the result, please contact the department.

  work.delivery-undone:
    subject: "Your result is still waiting for you: {{ item }}"
    body: |
      The counter had entered by mistake that you have received the result of "{{ item }}" ({{ number }}). We have corrected this.

      The result is valid. Open your application to see how you can collect it. If you do have the result already, please contact the department.

  case.result-revoked:
    subject: "Your certificate or decision is no longer valid: {{ item }}"
    body: |
      The department has declared your certificate or decision for "{{ item }}" ({{ number }}) no longer valid.

      Open your application to read the reason. From now on, everybody who checks the certificate or decision sees that it is not valid.

      Your application also says what you can do if you do not agree.

  case.evidence-answered:
    subject: "Please read the answer about a document that we requested: {{ item }}"
    body: |
      Your application for "{{ item }}" ({{ number }}) needs a document. We requested it from the organisation that issues it, and have an answer.

      Please open your application. If the document has arrived, we use it only after you have confirmed it. If not, the page says what to do.

  case.evidence-overdue:
    subject: "A document that we requested for you is late: {{ item }}"
    body: |
      Your application for "{{ item }}" ({{ number }}) needs a document. We requested it from the organisation that issues it, but have no answer in time.

      You can hand in the document yourself on the page of your application, or continue to wait.

  case.limit-extended:
    subject: "We need more time for your application: {{ item }}"
    body: |
      We cannot decide on your application for "{{ item }}" ({{ number }}) within its time limit. We have extended the limit, as the law allows.

      The page of your application has the notice, with the reason and the new last day. You do not need to do anything.

  case.limit-moved:
    subject: "Your application has new dates: {{ item }}"
    body: |
      Your application for "{{ item }}" ({{ number }}) has new dates, because we have counted the working days again. We do so, for example, when a day off is announced, or when our request has not reached you in time.

      {% if until %}
      Please send what we asked for by {{ until }}, this day included.
      {% endif %}

      {% if checked_by %}
      We will tell you by {{ checked_by }} whether your application is complete.
      {% elif due %}
      We have promised you a decision by {{ due }}.
      {% endif %}

      The page of your application always shows the current dates.

  case.lapsed:
    subject: "Your application has ended, because something was missing: {{ item }}"
    body: |
      Your application for "{{ item }}" ({{ number }}) has ended. We did not receive in time what we had asked you for.

      You can apply again at any time. If there was a good reason, ask the department for a review.

  case.reopened:
    subject: "Your application has been reopened: {{ item }}"
    body: |
      After a review, the department has withdrawn its decision on "{{ item }}" ({{ number }}). We are working on your application again.

      {% if step %}
      The next step is yours: {{ step }}. Open your application to see what to do.
      {% else %}
      You do not need to do anything now. We will tell you as soon as there is a new decision.
      {% endif %}

  case.reopened-revoked:
    subject: "Your certificate or decision is no longer valid after a review: {{ item }}"
    body: |
      After a review, the department has withdrawn its decision on "{{ item }}" ({{ number }}), and has reopened your application.

      The certificate or decision that you got before this review is no longer valid. Please do not use it any more. No earlier certificate takes its place.

      Open your application to read the reason. We tell you about the new decision in a separate message.

  case.reopened-restored:
    subject: "Your new certificate is no longer valid, and your earlier one is valid again: {{ item }}"
    body: |
      After a review, the department has withdrawn its approval of "{{ item }}" ({{ number }}), and has reopened your application.

      The certificate or decision that you got before this review is no longer valid. Please do not use it any more. Your earlier certificate is valid again. You find it, with its last day, among your certificates on our website.

      Open your application to read the reason. We tell you about the new decision in a separate message.

  case.result-revoked-restored:
    subject: "Your new certificate is no longer valid, and your earlier one is valid again: {{ item }}"
    body: |
      The department has declared your certificate for "{{ item }}" ({{ number }}) no longer valid. Please do not use it any more.

      Your earlier certificate is valid again. You find it, with its last day, among your certificates on our website.

      Open your application to read the reason. Your application also says what you can do if you do not agree.

  reminder.answer-due:
    subject: "We still need something from you{% if by %} by {{ by }}{% endif %}: {{ item }}"
    body: |
      Something is still missing for your application "{{ item }}" ({{ number }}).

      {{ missing }}

      {% if until %}
      Please send it by {{ until }}, on the page of your application or at a counter. If we do not receive it by then, your application ends, and you have to apply again.
      {% else %}
      Please send it in the next few days, on the page of your application or at a counter. Otherwise your application ends.
      {% endif %}

  reminder.appointment:
    subject: "Your appointment{% if by %} on {{ by }}{% endif %}: {{ item }}"
    body: |
      Please remember your appointment for your application "{{ item }}" ({{ number }}).

      Day: {{ until }}{% if time %}, {{ time }}{% endif %}

      {% if place %}
      Place: {{ place }}
      {% if who %}

      Who will come: {{ who }}
      {% endif %}
      {% else %}
      The place and who will come are on the page of your application.
      {% endif %}

      If you cannot come, please call us today.

  # step: its name, only in what is sent
  reminder.step-due:
    subject: "Your application is waiting for you: {{ item }}"
    body: |
      The next step of your application for "{{ item }}" ({{ number }}) is yours{% if step %}: {{ step }}{% endif %}.

      Open your application to see what to do, and where. We continue once the step is confirmed, and the time limit is paused until then.

  joint.part-not-begun:
    subject: "This part will not start: {{ item }}"
    body: |
      "{{ item }}" is a part of your application {{ number }}. It will not start, because it needs another part that is not approved.

      Open your application to see why, and what has become of the other parts. This part starts only if a review approves that one after all. Otherwise, apply for it again when you have what it needs.

  reminder.result-waiting:
    subject: "You have not collected your result yet: {{ item }}"
    body: |
      The result of "{{ item }}" ({{ number }}) has been ready for a week.

      {% if "download" in delivery %}
      Please download it from your application, or collect it at the counter. Bring your identity document to the counter.
      {% else %}
      Please collect it at the counter, and bring your identity document.
      {% endif %}
      {% if collect_at %}

      Where to collect it: {{ collect_at }}
      {% endif %}

  reminder.certificate-ending:
    subject: "Your certificate expires {% if valid_until %}on {{ valid_until }}{% else %}soon{% endif %}: {{ item }}"
    body: |
      Your certificate from "{{ item }}" ({{ number }}) {% if valid_until %}is valid until {{ valid_until }}{% else %}will expire, and can be renewed now{% endif %}.

      If you still need a certificate, please apply for a new one in time: open your application and begin there.

  external-case.submitted:
    subject: "Application received on another site: {{ item }}"
    body: |
      {{ office or "The site that handles this service" }} reports that it has received your application "{{ item }}" ({{ number }}).

      You can follow it in My applications.

  external-case.changed:
    subject: "News from another site: {{ item }}"
    body: |
      {{ office or "The site that handles this service" }} reports that the status of your application "{{ item }}" ({{ number }}) has changed.

      The page of your application shows the new status.

  external-case.needs-applicant:
    subject: "Another site needs something from you: {{ item }}"
    body: |
      {{ office or "The site that handles this service" }} reports that something is missing from your application "{{ item }}" ({{ number }}).

      Please open that site from the page of your application. It says what is missing, and by when.

  external-case.approved:
    subject: "Approved on another site: {{ item }}"
    body: |
      {{ office or "The site that handles this service" }} reports that your application "{{ item }}" ({{ number }}) is approved.

      The result is on that site. The page of your application leads there.

  external-case.refused:
    subject: "Not successful on another site: {{ item }}"
    body: |
      {{ office or "The site that handles this service" }} reports that your application "{{ item }}" ({{ number }}) was refused or not accepted.

      The reasons, and how to object, are on that site. The page of your application leads there.

  external-case.ended:
    subject: "Ended on another site: {{ item }}"
    body: |
      {{ office or "The site that handles this service" }} reports that your application "{{ item }}" ({{ number }}) has ended without a decision.

      It was withdrawn, or a time limit has passed. The page of your application shows which.

  rating.invited:
    subject: "How did we do? {{ item }}"
    body: |
      We have finished your application "{{ item }}" ({{ number }}). Were you satisfied with the service?

      Please rate the service on the page of your application. There are five answers, from "very satisfied" to "very dissatisfied". It takes a minute and helps us to improve.

      {% if rate_5 %}
      😀 Very satisfied: {{ rate_5 }}
      🙂 Satisfied: {{ rate_4 }}
      😐 Fairly satisfied: {{ rate_3 }}
      🙁 Dissatisfied: {{ rate_2 }}
      😠 Very dissatisfied: {{ rate_1 }}
      {% endif %}

  rating.reply-not-counted:
    subject: "Your reply was not counted as a rating. Rate or write to us here"
    body: |
      A reply counts as a rating only if it has a digit from 1 to 5, and only once for each application.

      You can rate the service, change your rating or write to the department on the page of your application.

  rating.reminded:
    subject: "You can still rate our service: {{ item }}"
    body: |
      We have finished your application "{{ item }}" ({{ number }}). If you have not rated the service yet, you can still do so on the page of your application. It takes a minute.

      If you have already rated it anonymously, you do not need to do anything: we do not know who has. We will not remind you again.

  # what somebody has written to a department (number: of the message)
  message.received:
    subject: "We have received your message"
    body: |
      Your message {{ number }} is now with the department that answers it.

      Open your message to see by when you get an answer. You do not need to do anything until then. If you want to add something, write it there.

  message.handed-on:
    subject: "Your message went to the responsible department"
    body: |
      Your message {{ number }} is now with another department, which is responsible for it.

      Open your message to see which department it is, and why. You still get an answer by the same day, and do not need to do anything.

  message.prolonged:
    subject: "The answer to your message takes longer"
    body: |
      The department needs more time to answer your message {{ number }}.

      Open your message to see the reason, and the new day by which you get an answer. You do not need to do anything until then.

  message.merged:
    subject: "Other people have written about the same thing"
    body: |
      Other people have written about the same thing as you in your message {{ number }}. The department gives all of you one answer, and we will tell you when it is there.

      If you wrote about something else, say so on the page of your message. You then get an answer of your own.

  message.answered:
    subject: "The department has answered your message"
    body: |
      The department has answered your message {{ number }}.

      Please open your message, and tell us whether the answer has helped you. You can also ask another question there. If you do not reply, the message is closed after the day that its page shows.

  message.corrected:
    subject: "The department has corrected its answer"
    body: |
      The department has corrected its answer to your message {{ number }}.

      Please open your message, and read the new answer. You can also ask another question there.

  message.referred:
    subject: "Another office is responsible for this: see who to ask"
    body: |
      We cannot decide about what you wrote in your message {{ number }}. Open your message to see who can, and please ask there.

      If we have misunderstood you, say so on the page of your message. We then work on it again.

  message.closed:
    subject: "Your message has been closed"
    body: |
      We answered your message {{ number }}, and have not heard from you since. So the message is closed.

      If you still have a question, you can ask it on the page of your message at any time.

  message.published:
    subject: "Everybody can now read your question and its answer"
    body: |
      As you wished, everybody can now read your message {{ number }} and its answer. Your name is not shown.

      If you change your mind, open your message and make it private again.

  message.publication-refused:
    subject: "Your message stays private"
    body: |
      You asked us to make your message {{ number }} public. An officer has decided that it stays private.

      Open your message to read the reason. The answer to you stays the same, and you do not need to do anything.

  # to who has the role in the department
  work.messages-inherited:
    subject: "Your office has messages to take over"
    body: |
      Open messages from citizens have moved to your office, or their officer can no longer work on them. Their time limits keep running.

      Open "Messages from citizens", and answer them.

  message.waiting:
    subject: "A message waits for your answer ({{ number }})"
    body: |
      Message {{ number }} from a citizen waits for an answer from your department.

      Open it to see its deadline, and answer it. If another department is responsible, pass it on.

  message.dissatisfied:
    subject: "An answer has not helped ({{ number }})"
    body: |
      The writer of message {{ number }} says that the problem is not solved, or is dissatisfied with the answer.

      Open the message to see their score. If you can help further, correct the answer there.

  message.escalated:
    subject: "Overdue message, please follow up ({{ number }})"
    body: |
      Message {{ number }} to your department was not answered within its limit. The officers had a few more days, and have still not answered it.

      Open the message to see who it is assigned to, and ask what is holding it up. You can also answer it yourself.

  message.escalated-further:
    subject: "Overdue message, please contact the department ({{ number }})"
    body: |
      Message {{ number }} to the {{ department }} was not answered within its limit. We told the department, and there is still no answer.

      Please contact the department. Operators cannot see the message itself.

  message.escalated-unattended:
    subject: "Overdue message, and no supervisor in {{ department }} ({{ number }})"
    body: |
      Message {{ number }} to the {{ department }} was not answered within its limit. A supervisor of the department should follow it up, but nobody there has this role.

      Please contact the department, and give somebody there the role.

  rectification.answered:
    subject: "The department has answered your rating: {{ item }}"
    body: |
      You were not satisfied with "{{ item }}" ({{ number }}). The department has looked into it, and has answered you.

      You can read the answer on the page "What happens after your rating". The department now solves the problem, and we will then ask you whether it is solved.

  rectification.settled:
    subject: "Has the problem been solved? {{ item }}"
    body: |
      You were not satisfied with "{{ item }}" ({{ number }}). The department says that it has solved the problem.

      Please tell us whether that is true, on the page "What happens after your rating". Choose one of the two buttons, and write more if you like. If you do not answer by the day that the page shows, we close the matter.

  rectification.closed:
    subject: "Your rating was reviewed: {{ item }}"
    body: |
      Another department has reviewed what was done about your rating of "{{ item }}" ({{ number }}), and has closed the matter.

      You can read its reason on the page "What happens after your rating". You do not need to do anything.

  # to the officers of the rated department. If the rating is anonymous, there is no item
  rectification.to-confirm:
    subject: "Possible complaint, please check{% if item %}: {{ item }}{% endif %}"
    body: |
      A new rating{% if item %} of "{{ item }}"{% endif %} has no bad score, but its text may be a complaint.

      Please read it today, and say whether it is a complaint. You find all ratings that wait for you under "Bad ratings".

  rectification.to-verify:
    subject: "New bad rating, please check{% if item %}: {{ item }}{% endif %}"
    body: |
      Your department has received a bad rating{% if item %} of "{{ item }}"{% endif %}. The time limit for checking it has begun.

      Please find out today what happened, and then answer the citizen. You find all ratings that wait for you under "Bad ratings".

  # to the supervisors of the reviewing department
  rectification.to-review:
    subject: "Please review a bad rating of another department"
    body: |
      A department has appealed against a bad rating, or the citizen is not satisfied with what it has done. The time limit for your review has begun.

      Please read both sides, and decide. You find all ratings that wait for you under "Bad ratings".

  rectification.to-take-over:
    subject: "Your office has bad ratings to take over"
    body: |
      Open bad ratings have moved to your office, or their officer can no longer work on them. Their time limits keep running.

      Open "Bad ratings", and continue the work on them.

  rectification.to-continue:
    subject: "Bad rating returned, please continue{% if item %}: {{ item }}{% endif %}"
    body: |
      A bad rating{% if item %} of "{{ item }}"{% endif %} is back with your department, and a new time limit has begun.

      Please read why, and continue your work on it. You find all ratings that wait for you under "Bad ratings".

  # to a supervisor of the department whose turn it is
  rectification.escalated:
    subject: "Overdue bad rating, please follow up{% if item %}: {{ item }}{% endif %}"
    body: |
      Your department has to deal with a bad rating{% if item %} of "{{ item }}"{% endif %}, and the limit for it has passed.

      Open "Bad ratings" in the worklist. The most urgent one is at the top: see who it is assigned to, and ask what is holding it up.

  # to operators: it is their level
  rectification.escalated-further:
    subject: "Overdue bad rating, please contact {{ department }}{% if item %}: {{ item }}{% endif %}"
    body: |
      The {{ department }} has to deal with a bad rating{% if item %} of "{{ item }}"{% endif %}. We told the department that this is overdue, and it has still not acted.

      Please contact the department. Operators cannot see the rating itself.

  # to operators: nobody in the department has the role
  rectification.escalated-unattended:
    subject: "Overdue bad rating, and no supervisor in {{ department }}{% if item %}: {{ item }}{% endif %}"
    body: |
      The {{ department }} has to deal with a bad rating{% if item %} of "{{ item }}"{% endif %}, and the limit for it has passed. Somebody there should follow it up, but nobody has the role for this.

      Please contact the department, and give somebody there the role.

  # to whoever has rated without a case: it does not say what was rated
  rater.answered:
    subject: "A department has answered your rating"
    body: |
      You rated a service of the hall, and there is an answer for you.

      To read the answer, enter the code that you got when you rated.

  rater.asked:
    subject: "Did you rate a service anonymously?"
    body: |
      A department has answered anonymous ratings, and says that it has solved the problems. We do not know who gave these ratings. So we are writing to everybody who was served by the department around that time.

      If you rated a service anonymously, please enter the code that you got then, and tell us whether the problem is solved. If you did not, you do not need to do anything.

  account.registered:
    subject: "Welcome to the service hall"
    body: |
      Your account is ready. You can use it on the web, in the app, at a kiosk and at the counter. Your applications and their progress are the same everywhere.

      Find the service that you need on the home page, and start your first application.

  account.details-claimed:
    subject: "Somebody tried to use your details"
    body: |
      Somebody tried to use your ID number, phone number or email address for another account. We refused this. Nobody has seen or changed anything in your account.

      If it was you: you already have an account. Sign in, or recover your account if you have forgotten your password. If it was not you, you do not need to do anything.

  account.renamed:
    subject: "The name in your account was changed"
    body: |
      A clerk has checked your identity document, and entered the name on it in your account. Applications that you have already submitted do not change.

      Please check the name. If it is wrong, or you were not at a counter, take your identity document to a service hall.

  record.read-at-counter:
    subject: "A clerk has looked up your record"
    body: |
      A clerk at a service hall has looked up one of your records, such as social insurance, or opened a proof or the answer to your enquiry.

      If you asked for this, you need not do anything. If not, report it in your access log, or tell a service hall.
  company.stated:
    subject: "Somebody has named your company in an application: {{ item }}"
    body: |
      Somebody who is not a member has given your company's credit code in their own application for "{{ item }}".

      The office knows that they are not a member. If they may not act for you, please tell a service hall the date of this message.
  company.invited:
    subject: "A company has invited you to act for it"
    body: |
      Open "My companies" to accept or decline within 14 days.
  company.representative-replaced:
    subject: "You are no longer the legal representative"
    body: |
      Somebody else was confirmed as the company's legal representative. You can no longer act for it or see its applications.

      If this is wrong, take your identity card and the business licence to a service hall.
  company.member-removed:
    subject: "You can no longer act for this company"
    body: |
      You were removed from the company's members, and no longer see its applications. Your own applications are not affected.

      If this is wrong, ask its legal representative to invite you again.
  company.rights-changed:
    subject: "What you may do for this company has changed"
    body: |
      The legal representative or a manager has changed your role or your services. “My companies” shows what you may do now.
  company.representative-changed:
    subject: "The legal representative of your company was updated"
    body: |
      "My companies" shows your companies and your role in each. If this is wrong, take your identity card and the business licence to a service hall.
  certificate.revoked:
    subject: "Your certificate is no longer valid: {{ item }}"
    body: |
      The office has revoked your certificate from "{{ item }}". Please do not use it any more.

      For the reasons, and for how to object, take your identity document to a service hall.
  mandate.agreed:
    subject: "Your request to act for somebody was agreed to"
    body: |
      The person whom you asked has agreed. The home page shows who it is, and what to do next.

      If you asked to act in all matters, a clerk must see the documents at a counter first, unless one has done so already.
  mandate.offered:
    subject: "Somebody wants you to act for them"
    body: |
      Open “Acting for others” to see who it is and what it is about. You can accept or decline there within 14 days.

      Do not accept if you do not know them.
  work.guardianship-to-check:
    subject: "A guardianship needs a second clerk"
    body: |
      Another clerk has recorded a guardianship. It has no effect until a second clerk confirms it.

      When the guardian shows you the original proof, open the list of waiting guardianships at the counter, and confirm or end it.
  account.guardian-added:
    subject: "A guardian was recorded for you"
    body: |
      A service hall has recorded a guardian for you. They can apply in your name and see your applications. The page "Acting for others" shows who it is.

      If this is wrong, take your identity document to a service hall.
  account.co-guardian-added:
    subject: "Another guardian was recorded for somebody in your care"
    body: |
      A service hall has recorded another guardian for somebody in your care. You remain a guardian. Messages about that person's applications may now go to the new guardian.

      If you did not expect this, take your identity card to a service hall. The clerk can tell you who it is, and correct a mistake.
  account.guardianship-waiting:
    subject: "A guardianship needs a second clerk's confirmation"
    body: |
      You are recorded as somebody's guardian, or somebody as yours. Until a second clerk confirms this record, the guardian cannot use it to act or to see anything. The page "Acting for others" shows who it is.

      If you are the guardian, take the original proof of guardianship to any service hall. If the record is wrong, take your identity document to a service hall, and the clerk will end it.
  account.guardianship-countersigned:
    subject: "Your guardianship was confirmed"
    body: |
      A second clerk has confirmed that you are a guardian. You can now act for the person in your care, on the page "Acting for others". Check whether one of their applications needs an answer.
  account.guardianship-ended:
    subject: "The record of a guardian was ended"
    body: |
      A service hall has ended the record of a guardian for you, or for somebody in your care. That guardian can no longer act for them here. The page "Acting for others" shows which of your own records are still valid.

      If this is wrong, take your identity card and the proof of guardianship to a service hall.
  account.look-answered:
    subject: "We have answered your report about who viewed your data"
    body: |
      You reported that somebody viewed your data. An auditor has checked this, and has answered you.

      You can read the answer on the page "Who viewed my data", at the entry that you reported.

# changes of how somebody signs in. `more` follows the body: how the owner says "this was not me" (refuse: by mail;
# stop: the same of a recovery; inbox; link: sets the new password). Variables: factor, code, base_url
security:
  factors:
    totp: an authenticator app
    passkey: a passkey
    sms: codes by text message
    mail: codes by email
  changes:
    password-changed:
      subject: "Your password was changed"
      body: "The password of your account was changed, and every other browser and app was signed out."
    factor-added:
      subject: "A sign-in method was added: {{ factor }}"
      body: "Somebody added a sign-in method to your account: {{ factor }}."
    factor-removed:
      subject: "A sign-in method was removed: {{ factor }}"
      body: "Somebody removed a sign-in method from your account: {{ factor }}."
    factor-copied:
      subject: "We refused a sign-in with a copy of {{ factor }}"
      body: "Somebody tried to sign in to your account with {{ factor }} that seems to be a copy of yours. We refused this. Please remove the old one in your security settings, and set up a new one."
    recovery-renewed:
      subject: "Your account has new recovery codes"
      body: "Somebody made new recovery codes for your account. The old codes no longer work."
    chat-added:
      subject: "A chat was connected with your account"
      body: "Somebody connected a chat with your account, for example in WeChat. Messages about your applications are sent there, too."
    upstream-added:
      subject: "Your account can be opened from another site"
      body: "Somebody connected another site with your account, for example that of the province. Whoever is signed in there can sign in to your account."
    upstream-removed:
      subject: "A way to sign in to your account was removed"
      body: "Somebody disconnected another site from your account. Nobody can sign in to your account from there any more."
    upstream-refused:
      subject: "We refused a sign-in to your account"
      body: "Another site told us an ID number that does not fit your account, so we signed nobody in. Please sign in with your password, or ask at a counter."
    email-changed:
      subject: "Your email address was changed"
      body: "The email address of your account was changed. If the old one was confirmed, we also send this message there."
    name-corrected:
      subject: "Your name was corrected"
      body: "An operator has corrected the name of your staff account. If you asked for this, it counts as your own change."
    phone-changed:
      subject: "Your phone number was changed"
      body: "The phone number of your account was changed. If the old one was confirmed, we also send this message there."
    new-device:
      subject: "Somebody signed in with a new browser"
      body: "Somebody signed in to your account with a browser that was never used for it before."
    kiosk-sign-in:
      subject: "Somebody signed in at a kiosk"
      body: "Somebody signed in to your account at a kiosk, with a code from your phone and the last digits of your ID number."
    mandate-given:
      subject: "Somebody was allowed to act for you"
      body: "Somebody was allowed to act for you with your account. On the page “Acting for others” you can see who it is, and end it."
    recovery-begun:
      subject: "Somebody is recovering your account"
      body: "Somebody says that they have forgotten the password of your account. They can read the messages to your phone or your email address. After a waiting time, they can set a new password. You can stop them until then."
    recovery-ready:
      subject: "A new password can now be set for your account"
      body: "Somebody is recovering your account, and can set a new password from now on. You can still stop them."
    recovery-link:
      subject: "Set your new password"
      body: "The waiting time is over: you can now set a new password for your account."
    invitation:
      subject: "Your staff account is ready: choose your password"
      body: "A staff account on {{ platform }} was opened for you. Your user name is {{ username }}.\n\nOpen the page below within {{ days }} days and choose your password (or enter {{ code }} at {{ base_url }}/join). The link works once. Give it to nobody: whoever has it can use your account."
      sms: "{{ platform }}: your staff account {{ username }} is ready. Choose your password within {{ days }} days: {{ link }} Give this link to nobody."
    recovery-cancelled:
      subject: "The recovery of your account was stopped"
      body: "The recovery of your account was stopped. Your password and all other settings have not changed."
    password-recovered:
      subject: "Your account was recovered"
      body: "Somebody recovered your account and set a new password. Every browser and app was signed out."
    refused:
      subject: "We have blocked your password to protect your account"
      body: "Somebody told us that a change of your account was not made by you. So we signed out every browser and app, and the old password no longer works. Please set a new password: choose \"Forgotten your password?\" on the sign-in page, or come to a counter. If you are a member of staff, ask an operator."
    other:
      subject: "A security notice about your account"
      body: "Something happened that concerns the security of your account."
  more:
    none: ""
    inbox: "If it was you, you do not need to do anything. If it was not you, tell us here at once. We then sign out every browser and app, and undo the change where we can."
    refuse: "If it was you, you do not need to do anything. If it was not you, open the page below and confirm that it was not you (or enter {{ code }} at {{ base_url }}/not-me). We then sign out every browser and app, and undo the change where we can. Your password stops working until you set a new one."
    stop: "If it was you, you do not need to do anything. If it was not you, open the page below to stop it (or enter {{ code }} at {{ base_url }}/not-me). You can also stop it by signing in."
    object: "If it was you, you do not need to do anything. If it was not you, open the page below and confirm that it was not you (or enter {{ code }} at {{ base_url }}/not-me). After that, nobody can set a new password by email or text message. Only a clerk who has seen your identity card can help you."
    link: "Open the page below within three days (or enter {{ code }} at {{ base_url }}/recover/link). Do not give the link or the code to anybody: our staff never ask for them."

# text messages, where their provider takes any text. Their words are those of the approved templates (docs/operate/README.md). Variables:
# code and minutes; subject (what has changed) and link
sms:
  counter: "For details, take your identity card to a service hall."
  code: "Your code is {{ code }}, good for {{ minutes }} {{ 'minute' if minutes == 1 else 'minutes' }}. Tell it to nobody."
  notice: "{{ subject }}. If it was not you, say so here: {{ link }}"
  recovery: "{{ subject }}: {{ link }} Give this link to nobody."
  taken: "This number has an account already, so we sent no code. Yours? Sign in. Not yours? Use an email address, or come to a counter."
  request: "Somebody asks to do things for you here. See who and what: {{ link }} Do not agree if you do not know them."
  mandate-offer: "Somebody wants you to act for them. Within 14 days, sign in or register with this number: {{ link }} Do not accept if you do not know them."
  closed: "Your account is closed. Certificates stay valid. To get them back, or if this was not you, take your ID to a service hall."
  rate: "Or reply with a digit: 5 very satisfied, 4, 3, 2, 1 very dissatisfied. Replies are not anonymous."

# a mail that lists several events. Variables: count, news (subjects and links)
digest:
  subject: 'What is new: {{ count }} {{ "message" if count == 1 else "messages" }}'
  body: |
    This is new since our last email to you:

    {{ news }}

    This is your inbox:

# one mail a working day to staff, with all that was escalated since the last one. Variable of the subject: count. `parts` says what
# is to be done with the entries below it. Variables of an entry: kind (case, message, rectification), item (its name), days (how many
# working days it is late), officer (who has it; none for nobody). Operators read department and number besides.
work-digest:
  subject: 'Overdue: {{ count }} {{ "thing needs" if count == 1 else "things need" }} you today'
  body: |
    {{ parts }}

    {{ "You can give people their roles here:" if is_for_operators else "This is your worklist:" }}
  entry: >-
    {% if department %}{{ department }}: {% endif %}
    {%- if kind == "message" %}Message{% elif kind == "rectification" %}Bad rating{{ " of " ~ item if item }}{% else %}{{ item }}{% endif %}
    {%- if number %} ({{ number }}){% endif %}
    {%- if days %}, {{ days }} working {{ "day" if days == 1 else "days" }} late{% endif %}
    {%- if officer %}, assigned to {{ officer }}{% elif officer is none %}, assigned to nobody{% endif %}
  parts:
    case.escalated: >-
      These cases of your department are overdue. Please ask the officers what is holding them up. You can open a case and assign it to
      somebody else.
    work.escalated: >-
      These cases are assigned to you. They are so late that we have told your supervisors. Please do them first. If something is holding
      you up, tell your supervisor what it is.
    work.escalating: >-
      These cases are assigned to you. Please decide them today, or accept them today if they are new. Otherwise we tell your supervisors.
    work.escalating-department: >-
      Nobody in your department has claimed these cases. Please open one and claim it. Each case has to be decided today, or accepted
      today if it is new. Otherwise we tell your supervisors.
    message.escalated: >-
      These messages to your department were not answered in time. Please find out what is holding them up. You can also answer them
      yourself.
    rectification.escalated: >-
      Your department has not dealt with these bad ratings in time. Please find out who they are assigned to, and what is holding them up.
    escalated-further: >-
      We told the departments that these are overdue, and they are still not done. Please contact the departments. Operators cannot see
      what these are about.
    escalated-unattended: >-
      These are overdue, and nobody in the department has the role that we have to tell. Please contact the department, and give somebody
      there the role.

# the last line of mails that may be switched off. Variable: link
choices: "Choose what we write to you about, and how often: {{ link }}"

# the public entry that says what has changed in a service. Variables: item (its name), what (some of changes)
item-change:
  title: "{item}: what has changed"
  text: "This service has changed: {what}. Open its page for the current information."
  separator: ", "
  changes:
    procedure: the procedure
    documents: the documents that you need
    limits: the time limits
    fee: the fee
    other: its description

# the last line of a bulletin that is also posted to WeChat
bulletin-post:
  more: Choose “Read more” for the whole text, with attachments, videos and later corrections.

# before the subject and the body, for a guardian or an agent
agent:
  subject: For somebody else
  body: You get this message because you may act for somebody else. It is about their matter, and they get it, too.

closed:
  subject: "Your account is closed"
  body: |
    Your account is closed, and we have deleted your identity details.

    Any certificates that you hold stay valid. To have them in a new account, register again and take your identity document to a service hall. Go there, too, if you did not close the account yourself.

    {{ platform }}
    This email was sent automatically. Please do not reply to it.

booking:
  agent: You have made this booking for somebody else.
  visit: |
    {% if address %}
    Address: {{ address }}

    {% endif %}
    Booking code: {{ code }}

    Bring your ID card, anything that staff have asked you for, and the originals of any documents listed here.

    {% for name, status in documents if status == "bring" %}
    - {{ name }}
    {% endfor %}
    {% for name, status in documents if status == "if-needed" %}
    {% if loop.first %}

    Only if it applies to you:

    {% endif %}
    - {{ name }}
    {% endfor %}
  other-times: |
    These times were still free when we wrote to you:

    {% for time in times %}
    - {{ time }}
    {% endfor %}
