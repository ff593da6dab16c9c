# Who may call the routes that name an object. `tests/e2e/api/test_access_matrix.py` calls each of them as everybody.
#
# A new route needs one row here: `METHOD /address: {names: object, may: callers, sends: {...}}`. `tests/unit/gateway/test_access_matrix.py` misses it
# if the address has a parameter, or if the query or the JSON body has a field with one of the names in `routes.py`. It can't see what
# the form of a page posts: a page that is told there what it is about needs its row all the same.
#   names   what the address (or the body) names, of `objects`; several words if it may name several kinds
#   may     who is let in; left out, these are all who may know of the object
#   also    who is let in besides, and gets only a part
#   skips   who does not call it, because that would let them in elsewhere
#   sends   the body, or the query of a GET: so wrong that whoever is let in changes nothing
#   tells   who is refused and still learns that the object exists, of `told`
#   once    it cannot be done twice: the first of those who may does it, to an object of its own
#   spared  why nobody who may does it here
# A route whose form chooses among several actions has a list of rows.
# Pages at other places (`/app`, `/kiosk`, `/hall/visit`) have the row of their address without the place.
# What names no object that is anybody's has its line in one of the three lists at the end.

# Callers are in `callers.py`. `system` is a department's own case system. It has none of the cases here, but is told first that an
# official is missing. `other` is another department, `elsewhere` another region. `by-stranger` uses a program that has registered
# itself: a citizen may do there what `citizen` may, so no row names them, and staff may do nothing of their work.
# The rights of a company's members follow from those of `agent`: see `company.py`.
groups:
  applicant: citizen agent counter
  clerks: clerk clerk-elsewhere
  officers: officer supervisor
  department: officer supervisor program system
  office: officer supervisor officer-elsewhere
  signed-in: citizen agent stranger clerk clerk-elsewhere officer supervisor officer-elsewhere other-officer operator auditor leader

# Who may know that there is such an object. For everybody else the answer is the same as for one that does not exist.
# How each is made: `personal_objects.py` and `department_objects.py`.
objects:
  case: applicant clerk department
  filed-case: applicant clerk department partner
  asked-case: applicant clerk department other-officer
  case-to-correct: applicant clerk department
  rated-case: applicant clerk department
  result: applicant clerk department
  case-notice: applicant clerk department
  certificate: citizen
  document: applicant clerk department
  joint-case: citizen counter clerk department
  external-case: citizen counter
  draft: applicant
  booking: applicant clerk
  document-of-draft: applicant
  draft-with-register: citizen counter
  upload: applicant
  draft-of-partner: partner
  document-of-partner: partner
  upload-of-partner: partner
  evidence: citizen counter clerk other-officer other-program
  evidence-request: department
  rating: citizen clerk department
  rectification: citizen officers
  anonymous-rating: officers
  message: citizen officers
  news: citizen
  notice: citizen
  session: citizen
  data-access: citizen
  report: auditor
  mandate: citizen stranger agent
  membership: stranger agent
  mandate-request: citizen stranger agent
  subscription: officers program system
  queue: officers program system
  place: signed-in
  item-review: officers
  listed-item: supervisor
  offer-list: officers
  page-job: supervisor
  bundle: officers
  bulletin: office
  letters: officers
  standard-text: office
  item-forms: supervisor
  imported-item: supervisor operator
  paper-form: officers
  member: operator
  managed-client: operator
  person: clerks officers officer-elsewhere other-officer auditor
  client:
  record:
  record-register:

told:
  other-hall:
    who: clerk-elsewhere
    because: Clerks are told how to reach what another hall's clerks may see. This holds for every route.
  whom-to-ask:
    who: other-officer officer-elsewhere
    because: Officers know that cases exist, and are told whom to ask (docs/develop/reasons/cases.md).
  handed-on:
    who: other-officer officer-elsewhere
    because: A message may have been handed on, so staff of other offices are told that it is not theirs.
  begun-by-its-page:
    who: signed-in
    because: The page of a form makes the id of its draft, so one that is unknown begins a draft.

routes:
  POST /api/v1/cases:
    names: person
    may: partner
    sends: {item: residence-permit, form: {}, applicant: {name: 陈晓明, id_number: "{id_number}"}, reference: "-"}
  GET /api/v1/cases/{number}: {names: case asked-case}
  GET /api/v1/cases/{number}/history: {names: case}
  GET /api/v1/cases/{number}/progress: {names: case, also: clerk-elsewhere}
  POST /api/v1/cases/{number}/actions: {names: case filed-case, sends: {action: x}, tells: whom-to-ask}
  POST /api/v1/cases/{number}/references: {names: case, may: system, sends: {reference: "-"}}
  POST /api/v1/cases/assignments: {names: case, may: officers officer-elsewhere other-officer, sends: {to: [x]}}
  GET /api/v1/cases/{number}/notes: {names: case, may: clerk officers}
  POST /api/v1/cases/{number}/notes: {names: case, may: clerk officers system, sends: {text: ""}}
  GET /api/v1/cases/{number}/questions: {names: case}
  POST /api/v1/cases/{number}/questions: {names: case, may: clerk officers system, sends: {text: ""}}
  POST /api/v1/cases/{number}/answer: {names: case, may: applicant clerk officers system, sends: {text: ""}}
  POST /api/v1/cases/{number}/answer/photos: {names: case, may: applicant, sends: {file: scan.txt}}
  GET /api/v1/cases/{number}/answer-changes: {names: case}
  GET /api/v1/cases/{number}/steps: {names: case}
  PUT /api/v1/cases/{number}/steps/{step}/record: {names: case, may: applicant clerk officers system, sends: {form: {}}}
  POST /api/v1/cases/{number}/steps/{step}/files: {names: case, may: applicant clerk officers system, sends: {file: scan.txt}}
  GET /api/v1/cases/{number}/forms/{document}/print: {names: case, spared: its service has no form that is filled in online}
  GET /api/v1/cases/{number}/documents: {names: case}
  POST /api/v1/cases/{number}/documents: {names: case, may: applicant, sends: {file: scan.txt}}
  POST /api/v1/cases/{number}/confirmations: {names: case, may: applicant, sends: {confirmations: [x]}}
  POST /api/v1/cases/{number}/declarations: {names: case, may: applicant, sends: {declarations: [x]}}
  POST /api/v1/cases/{number}/declarations/check: {names: result, may: officers, sends: {outcome: confirmed}}
  GET /api/v1/cases/{number}/evidence: {names: case evidence}
  POST /api/v1/cases/{number}/evidence/{document}: {names: evidence, may: citizen counter, sends: {action: use}}
  POST /api/v1/cases/{number}/evidence/{document}/objection: {names: evidence, may: citizen counter, sends: {fields: [x]}}
  GET /api/v1/cases/{number}/notices/{sequence}: {names: case-notice}
  GET /api/v1/cases/{number}/notices/{sequence}/sealed: {names: case-notice}
  GET /api/v1/cases/{number}/result: {names: result}
  GET /api/v1/cases/{number}/result/draft: {names: case}
  GET /api/v1/cases/{number}/result/details: {names: result}
  GET /api/v1/cases/{number}/result/sealed: {names: result}
  GET /api/v1/cases/{number}/result/file: {names: result}
  POST /api/v1/cases/{number}/result/file: {names: result, may: officers system, sends: {file: scan.txt}}
  DELETE /api/v1/cases/{number}/result/file: {names: result, may: officers system}
  GET /api/v1/cases/{number}/package: {names: result, may: officers}
  POST /api/v1/cases/{number}/result/revocation: {names: result, may: officers system, sends: {reason: x, note: x}}
  POST /api/v1/cases/{number}/second-officer-requests: {names: result, may: officers, sends: {act: reopen, note: ""}}
  POST /api/v1/cases/{number}/second-officer-requests/{request}/confirmation: {names: result, may: officers}
  DELETE /api/v1/cases/{number}/second-officer-requests/{request}: {names: result, may: officers}
  GET /api/v1/cases/{number}/encounters: {names: rated-case}
  POST /api/v1/cases/{number}/encounters/{sequence}/rating: {names: rated-case, may: citizen, sends: {score: 1}}
  PUT /api/v1/cases/{number}/encounters/{sequence}/rating: {names: rated-case, may: citizen, sends: {score: 1}}
  GET /api/v1/cases/{number}/rating: {names: rated-case, may: citizen clerk department}
  POST /api/v1/cases/{number}/rating: {names: rated-case, may: citizen, sends: {score: 1}}
  PUT /api/v1/cases/{number}/rating: {names: rated-case, may: citizen, sends: {score: 1}}

  GET /api/v1/cases/{number}/external: {names: external-case}
  GET /api/v1/joint-cases/{number}: {names: joint-case}
  POST /api/v1/joint-cases/{number}/actions: {names: joint-case, may: citizen counter, sends: {action: correct, part: x, form: {}}}
  GET /api/v1/joint-cases/{number}/documents: {names: joint-case, may: citizen counter}
  POST /api/v1/joint-cases/{number}/documents: {names: joint-case, may: citizen counter, sends: {file: scan.txt}}

  GET /api/v1/drafts/{draft}: {names: draft draft-of-partner}
  PATCH /api/v1/drafts/{draft}: {names: draft draft-of-partner, sends: {changes: {}, base: 0}}
  DELETE /api/v1/drafts/{draft}: {names: draft draft-of-partner, once: true}
  POST /api/v1/drafts/{draft}/renewal: {names: draft draft-of-partner}
  POST /api/v1/drafts/{draft}/submission: {names: draft, sends: {declarations: []}}
  POST /api/v1/drafts/{draft}/evidence: {names: draft, sends: {documents: {unknown: null}}}
  POST /api/v1/drafts/{draft}/evidence/{document}/objection: {names: draft, sends: {fields: [x]}, spared: nothing was fetched for it}
  GET /api/v1/drafts/{draft}/forms/{document}/print: {names: draft, spared: its service has no form that is filled in online}
  GET /api/v1/drafts/{draft}/documents: {names: draft draft-of-partner}
  PATCH /api/v1/drafts/{draft}/documents: {names: draft, sends: {absent: {}}}
  POST /api/v1/drafts/{draft}/documents: {names: draft draft-of-partner, sends: {file: scan.txt}}
  GET /api/v1/documents/{file}: {names: document document-of-draft document-of-partner}
  DELETE /api/v1/documents/{file}: {names: document-of-draft document-of-partner, once: true}
  HEAD /api/v1/uploads/{upload}: {names: upload upload-of-partner}
  PATCH /api/v1/uploads/{upload}: {names: upload upload-of-partner}
  POST /api/v1/uploads/{upload}: {names: upload upload-of-partner}
  DELETE /api/v1/uploads/{upload}: {names: upload upload-of-partner, once: true}

  GET /api/v1/evidence/requests/{id}: {names: evidence-request}
  POST /api/v1/evidence/{id}/answer: {names: evidence-request, sends: {number: x, result: not-found}}

  GET /api/v1/rectifications/{rectification}: {names: rectification anonymous-rating}
  POST /api/v1/rectifications/{rectification}/actions: {names: rectification anonymous-rating, sends: {action: x}}
  GET /api/v1/messages/{message}: {names: message, tells: handed-on}
  POST /api/v1/messages/{message}/actions: {names: message, may: officers, sends: {action: merge, into: x}, tells: handed-on}
  GET /api/v1/pictures/{matter}/{picture}: {names: message anonymous-rating rating}

  POST /api/v1/inbox/{entry}/read: {names: news}
  GET /api/v1/memberships/{membership}: {names: membership, may: stranger}
  POST /api/v1/memberships/{membership}/invitations: {names: membership, may: stranger, sends: {person: x, role: handler}}
  POST /api/v1/memberships/{membership}/accept: {names: membership, may: stranger}
  DELETE /api/v1/memberships/{membership}: {names: membership, may: stranger, once: true}
  POST /api/v1/mandates/{mandate}/accept: {names: mandate, may: stranger}
  DELETE /api/v1/mandates/{mandate}: {names: mandate, may: citizen stranger, once: true}

  GET /api/v1/subscriptions/{name}: {names: subscription}
  PATCH /api/v1/subscriptions/{name}: {names: subscription, sends: {filter: {types: case.closed}}}
  DELETE /api/v1/subscriptions/{name}: {names: subscription, once: true}
  POST /api/v1/subscriptions/{name}/replays: {names: subscription, sends: {from: beginning, until: "2000-01-01T00:00:00Z"}}
  GET /api/v1/subscriptions/{name}/replays: {names: subscription}
  POST /api/v1/subscriptions/{name}/dead-letters: {names: subscription, sends: {action: retry}}
  GET /api/v1/subscriptions/{name}/dead-letters/{request}: {names: subscription}
  POST /api/v1/subscriptions/{name}/trigger: {names: subscription, sends: {type: x}}
  GET /api/v1/subscriptions/{name}/webhook: {names: subscription}
  GET /api/v1/subscriptions/{name}/attempts: {names: subscription}
  GET /api/v1/subscriptions/{name}/deliveries: {names: subscription}
  POST /api/v1/subscriptions/{name}/deliveries/{delivery}/retry: {names: subscription}
  POST /api/v1/subscriptions/{name}/deliveries/{delivery}/resend: {names: subscription}
  POST /api/v1/subscriptions/{name}/pause: {names: subscription}
  POST /api/v1/subscriptions/{name}/secret: {names: subscription}
  POST /api/v1/subscriptions/{name}/resume: {names: subscription}
  POST /api/v1/subscriptions/{name}/deliveries/retry: {names: subscription}
  POST /api/v1/subscriptions/{name}/test: {names: subscription}

  GET /api/v1/standard-texts/{text}: {names: standard-text}
  PUT /api/v1/standard-texts/{text}: {names: standard-text, may: supervisor, sends: {texts: {en: {title: x, text: x}}}}
  DELETE /api/v1/standard-texts/{text}: {names: standard-text, may: supervisor}

  # named by the query or the body
  GET /api/v1/deliveries: {names: case, may: applicant clerk department operator, sends: {case: "{number}"}}
  POST /api/v1/messages: {names: case, may: citizen, sends: {kind: question, text: "Where?", case: "{number}"}, once: true}
  GET /api/v1/access-log: {names: person, may: citizen auditor, sends: {subject: "{subject}"}}
  POST /api/v1/cases/search:
    names: person
    may: clerks officers officer-elsewhere other-officer
    skips: clerk-elsewhere
    sends: {id_number: "{id_number}"}

  # for the platform's own programs
  POST /api/v1/contacts: {names: person, may: "", sends: {subjects: ["{subject}"]}}
  POST /api/v1/contacts/letters: {names: person, may: "", sends: {subjects: ["{subject}"], printer: {subject: x, department: x}}}
  POST /api/v1/contacts/unreachable: {names: person, may: "", sends: {mails: [{subject: "{subject}", written_at: "2026-01-01T00:00:00Z"}]}}
  POST /api/v1/contacts/endpoints/gone: {names: person, may: "", sends: {endpoints: ["{subject}"]}}
  POST /api/v1/contacts/cases: {names: case, may: "", sends: {numbers: ["{number}"]}}
  POST /api/v1/contacts/agents: {names: case, may: "", sends: {matters: [{account: nobody, item: elderly-card, number: "{number}"}]}}
  POST /api/v1/contacts/bookings: {names: booking, may: "", sends: {bookings: ["{booking}"]}}
  POST /api/v1/contacts/cases/letters: {names: case, may: "", sends: {numbers: ["{number}"], printer: {subject: x, department: x}}}
  POST /api/v1/contacts/cases/reached: {names: case, may: "", sends: {reached: [], pending: [], unreached: ["{number}"]}}
  POST /api/v1/codes: {names: notice, may: "", sends: {challenges: ["{notice}"]}}
  POST /api/v1/codes/taken: {names: notice, may: "", sends: {challenges: ["{notice}"]}}
  POST /api/v1/codes/announced: {names: notice, may: "", sends: {challenges: ["{notice}"]}}
  POST /api/v1/codes/sent: {names: notice, may: "", sends: {challenges: ["{notice}"]}}
  POST /api/v1/security-notices: {names: notice, may: "", sends: {notices: ["{notice}"]}}

  # for clerks with the client of a hall, which no caller here has
  POST /api/v1/presence: {names: person, may: "", sends: {id_number: "{id_number}"}}
  POST /api/v1/presence/accounts: {names: person, may: "", sends: {id_number: "{id_number}", name: 陈晓明}}
  POST /api/v1/assurance: {names: person, may: "", sends: {username: citizen, id_number: "{id_number}"}}
  POST /api/v1/guardianships: {names: person, may: "", sends: {ward_id_number: "{id_number}", guardian_id_number: "{id_number}"}}
  POST /api/v1/guardianships/{mandate}/countersign: {names: mandate, may: "", sends: {ward_id_number: "1", guardian_name: x, proof: appointment}}
  DELETE /api/v1/guardianships/{mandate}: {names: mandate, may: ""}

  # for a site's own token, which no caller here has. `tests/e2e/api/test_other_sites.py` has sites, and a person's token with their scope
  PUT /api/v1/external-cases/{reference}: {names: person, may: "", sends: {item: elderly-card, sub: "{subject}"}}
  DELETE /api/v1/external-cases/{reference}: {names: person, may: ""}

  # by a token that only the client has
  GET /oauth/register/{client_id}: {names: client}
  PUT /oauth/register/{client_id}: {names: client}
  DELETE /oauth/register/{client_id}: {names: client}

  GET /cases/{number}: {names: case result asked-case, also: clerk-elsewhere, tells: whom-to-ask}
  POST /cases/{number}/actions: {names: case, sends: {action: x}, tells: whom-to-ask}
  GET /cases/{number}/steps/{step}: {names: case}
  POST /cases/{number}/steps/{step}: {names: case}
  POST /cases/{number}/answer: {names: case, may: applicant clerk officers}
  POST /cases/{number}/notes: {names: case, may: clerk officers}
  GET /cases/{number}/forms/{document}/print: {names: case, spared: its service has no form that is filled in online}
  POST /cases/{number}/documents/{document}: {names: case, may: applicant, sends: {file: scan.txt}}
  POST /cases/{number}/confirmations: {names: case, may: applicant, sends: {_confirm: x}}
  POST /cases/{number}/declarations: {names: case, may: applicant, sends: {_declare: x}}
  POST /cases/{number}/declarations/check: {names: result, may: officers, sends: {outcome: x}}
  POST /cases/{number}/second-officer: {names: result, may: officers}
  GET /cases/{number}/proposal: {names: case, tells: whom-to-ask}
  POST /cases/{number}/proposal:
    - {names: case, may: officers, sends: {does: pass}}
    - {names: case, may: officers, sends: {does: sign}}
    - {names: case, may: officers, sends: {does: send-back, opinion: x}}
    - {names: case, may: officers, sends: {does: withdraw}}
  POST /work/signing: {names: case, may: officers, sends: {proposal: "{number} x"}}
  GET /cases/{number}/erasures: {names: case, may: officers}
  POST /cases/{number}/erasures:
    - {names: case, may: officers, sends: {reason: x}}
    - {names: case, may: officers, sends: {does: confirm}}
    - {names: case, may: officers, sends: {does: keep}}
  GET /cases/{number}/opinions: {names: case, may: officers}
  POST /cases/{number}/opinions: {names: case, may: officers, sends: {to: x}}
  GET /cases/{number}/appointment: {names: case, tells: whom-to-ask}
  POST /cases/{number}/appointment: {names: case, may: officers, sends: {on: x}}
  POST /cases/{number}/opinions/{opinion}: {names: asked-case, may: other-officer, sends: {answer: ""}}
  GET /cases/{number}/again: {names: case, may: applicant}
  POST /cases/{number}/again: {names: case, may: applicant}
  GET /cases/{number}/correct: {names: case-to-correct}
  POST /cases/{number}/correct: {names: case-to-correct, may: applicant}
  POST /cases/{number}/correct/documents/{document}: {names: case-to-correct, may: applicant, sends: {file: scan.txt}}
  POST /cases/{number}/correct/earlier/{document}: {names: case-to-correct, may: applicant}
  POST /cases/{number}/correct/remove-document: {names: case-to-correct, sends: {_remove: x}}
  POST /cases/{number}/remove-document: {names: case-to-correct, sends: {_remove: x}}
  POST /cases/{number}/correct/move-document: {names: case-to-correct, sends: {_move: x x}}
  POST /cases/{number}/move-document: {names: case-to-correct, sends: {_move: x x}, tells: whom-to-ask}
  POST /cases/{number}/evidence/{document}: {names: evidence, may: citizen counter, sends: {act: use}}
  GET /cases/{number}/evidence/{document}/objection: {names: evidence, may: citizen counter}
  POST /cases/{number}/evidence/{document}/objection: {names: evidence, may: citizen counter, sends: {fields: x}}
  POST /cases/{number}/progress-code: {names: case, may: citizen counter, sends: {wish: renew}}
  GET /cases/{number}/progress.svg: {names: case, may: citizen counter}
  GET /cases/{number}/rating.svg: {names: case, may: citizen counter}
  GET /cases/{number}/news: {names: case, sends: {after: 0}}
  GET /cases/{number}/messages: {names: case}
  GET /cases/{number}/notices/{sequence}: {names: case-notice}
  GET /cases/{number}/notices/{sequence}/sealed: {names: case-notice}
  GET /cases/{number}/result: {names: result}
  GET /cases/{number}/result.pdf: {names: result}
  GET /cases/{number}/result/sealed: {names: result}
  GET /cases/{number}/result/file: {names: result}
  GET /cases/{number}/package: {names: result, may: officers}
  POST /cases/{number}/result/seal: {names: result, may: officers}
  POST /cases/{number}/result/revocation: {names: result, may: officers, sends: {reason: x}}
  GET /cases/{number}/encounters: {names: rated-case, may: citizen clerk officers}
  GET /cases/{number}/rating: {names: rated-case, may: citizen clerk officers}
  POST /cases/{number}/rating: {names: rated-case, may: citizen, sends: {change: 1, score: 1}}
  GET /cases/{number}/encounters/{sequence}/rating: {names: rated-case, may: citizen clerk officers}
  POST /cases/{number}/encounters/{sequence}/rating: {names: rated-case, may: citizen, sends: {change: 1, score: 1}}
  GET /cases/{number}/rectification: {names: rectification}
  POST /cases/{number}/rectification: {names: rectification, sends: {action: x, rectification: "{rectification}"}}
  GET /hall/visit/cases/{number}/screen: {names: case, may: counter}
  GET /hall/visit/cases/{number}/receipt: {names: case, may: counter}
  POST /hall/visit/cases/{number}/next: {names: case, may: counter, sends: {action: deliver}}
  GET /cases/{number}/receipts/{sequence}: {names: case}
  POST /cases/{number}/undo: {names: case, may: counter clerk officers, sends: {_entry: 1}}
  POST /cases/{number}/call: {names: case, may: clerk officers, sends: {outcome: x}}
  POST /cases/{number}/missing: {names: case, may: clerk officers, sends: {call_note: photo}}
  GET /certificates/{number}: {names: certificate}
  GET /certificates/{number}/changed: {names: certificate}
  POST /certificates/{number}/apply: {names: certificate}
  POST /certificates/{number}/renew: {names: certificate}
  POST /account/evidence/{number}/{document}: {names: evidence, may: citizen, once: true}

  # nobody here holds this record or owns its register: `tests/e2e/cases/test_records.py` has who does
  GET /api/v1/enquiries/{enquiry_id}: {names: record}
  POST /api/v1/proofs: {names: record, sends: {enquiry: "{enquiry_id}"}}
  GET /api/v1/proofs/{proof_id}: {names: record}
  GET /api/v1/proofs/{proof_id}/document: {names: record}
  POST /api/v1/proofs/{proof_id}/revocation: {names: record}
  GET /records/{record_type}/{enquiry_id}: {names: record}
  POST /records/{record_type}/{enquiry_id}: {names: record}
  GET /proofs/{proof_id}: {names: record}
  GET /proofs/{proof_id}/document: {names: record}
  GET /proofs/{proof_id}/revoke: {names: record}
  POST /proofs/{proof_id}/revoke: {names: record, sends: {sure: "yes"}}
  POST /kiosk/print/proofs/{proof_id}: {names: record}
  POST /department/registers/{code}/counter: {names: record-register}

  # nobody here stands at a kiosk: `tests/e2e/channels/test_kiosk_filing.py` has who does
  GET /kiosk/sent/{number}: {names: case, may: ""}
  POST /kiosk/cases/{number}/correct/questions: {names: case-to-correct, may: ""}
  POST /kiosk/print/cases/{number}/{document}: {names: case, may: ""}
  POST /kiosk/print/drafts/{draft}/{document}: {names: draft, may: ""}
  POST /kiosk/print/results/{number}: {names: result, may: ""}
  POST /kiosk/print/notices/{number}/{sequence}: {names: case-notice, may: ""}
  POST /kiosk/print/receipts/{number}: {names: case, may: ""}

  GET /cases/{number}/external: {names: external-case}
  GET /cases/{number}/external/remove: {names: external-case, may: citizen}
  POST /cases/{number}/external/remove: {names: external-case, may: citizen, sends: {sure: x}}
  GET /joint/{number}: {names: joint-case}
  POST /joint/{number}/withdraw: {names: joint-case, may: citizen counter, sends: {part: x}}
  GET /joint/{number}/parts/{part}/correct: {names: joint-case, may: citizen counter}
  POST /joint/{number}/parts/{part}/correct: {names: joint-case, may: citizen counter}
  POST /joint/{number}/documents/{document}: {names: joint-case, may: citizen counter, sends: {file: scan.txt}}

  GET /drafts/{draft}: {names: draft}
  POST /drafts/{draft}: {names: draft, sends: {item: residence-permit}, tells: begun-by-its-page}
  POST /drafts/{draft}/renew: {names: draft}
  GET /bookings/{booking}: {names: booking}
  GET /bookings/{booking}/calendar: {names: booking}
  GET /bookings/{booking}/move: {names: booking}
  POST /bookings/{booking}/move: {names: booking}
  POST /hall/bookings/{booking}/told: {names: booking, may: clerk}
  GET /bookings/{booking}/cancel: {names: booking}
  POST /bookings/{booking}/cancel: {names: booking}
  GET /drafts/{draft}/delete: {names: draft}
  POST /drafts/{draft}/delete: {names: draft, once: true}
  POST /drafts/{draft}/qr: {names: draft}
  GET /drafts/{draft}/questions/{group}: {names: draft}
  POST /drafts/{draft}/questions/{group}: {names: draft, sends: {item: residence-permit}, tells: begun-by-its-page}
  GET /drafts/{draft}/rows/{group}: {names: draft, spared: its form has no rows}
  POST /drafts/{draft}/rows/{group}: {names: draft, spared: its form has no rows}
  GET /drafts/{draft}/forms/{document}/print: {names: draft, spared: its service has no form that is filled in online}
  GET /drafts/{draft}/documents: {names: draft}
  POST /drafts/{draft}/documents: {names: draft}
  POST /drafts/{draft}/documents/{document}: {names: draft, sends: {file: scan.txt}}
  POST /drafts/{draft}/remove-document: {names: document-of-draft, sends: {_remove: "{file}"}, once: true}
  POST /drafts/{draft}/earlier/{document}: {names: draft}
  GET /drafts/{draft}/evidence/{document}/objection: {names: draft, spared: nothing was fetched for it}
  POST /drafts/{draft}/evidence/{document}/objection: {names: draft, spared: nothing was fetched for it}
  GET /drafts/{draft}/check: {names: draft}
  POST /drafts/{draft}/check: {names: draft, sends: {item: residence-permit}}
  POST /drafts/{draft}/check/documents/{document}: {names: draft, sends: {file: scan.txt}}
  POST /drafts/{draft}/check/earlier/{document}: {names: draft}
  POST /drafts/{draft}/check/remove-document: {names: document-of-draft, sends: {_remove: "{file}"}, once: true}
  POST /drafts/{draft}/move-document: {names: document-of-draft, sends: {_move: "{file} x"}}
  POST /drafts/{draft}/check/move-document: {names: document-of-draft, sends: {_move: "{file} x"}}
  POST /drafts/{draft}/submit: {names: draft, sends: {item: residence-permit}}
  POST /drafts/{draft}/submit-to-officer: {names: draft, sends: {item: residence-permit}}
  GET /drafts/{draft}/confirmation: {names: draft}
  GET /drafts/{draft}/confirmation-to-officer: {names: draft}
  POST /drafts/{draft}/confirmation-to-officer: {names: draft}
  POST /drafts/{draft}/confirmation: {names: draft}
  GET /hall/visit/drafts/{draft}/form: {names: draft, may: counter}
  POST /hall/visit/drafts/{draft}/form: {names: draft, may: counter, sends: {item: residence-permit}}
  GET /drafts/{draft}/registers: {names: draft-with-register}
  POST /drafts/{draft}/registers/{document}: {names: draft-with-register, sends: {act: consent}}
  GET /documents/{file}: {names: document}
  GET /documents/{file}/small: {names: document}
  GET /documents/{file}/pages: {names: document}
  GET /documents/{file}/pages/{sheet}: {names: document}
  PATCH /uploads/{upload}: {names: upload}
  DELETE /uploads/{upload}: {names: upload, once: true}
  GET /uploads/{upload}: {names: upload}
  HEAD /uploads/{upload}: {names: upload}

  POST /account/access-log/{entry}/report: {names: data-access, sends: {reason: "Why was this?"}}
  GET /account/security/not-me/{notice}: {names: notice}
  POST /account/security/not-me/{notice}: {names: notice, spared: It signs the citizen out everywhere.}
  POST /account/sessions/end: {names: session, sends: {what: session, id: "{session}"}}
  GET /account/companies/{membership}: {names: membership, may: stranger agent}
  POST /account/companies/{membership}/accept: {names: membership, may: stranger agent}
  POST /account/companies/{membership}/act: {names: membership, may: stranger agent}
  GET /account/companies/{membership}/invite: {names: membership, may: stranger agent}
  POST /account/companies/{membership}/invite: {names: membership, may: stranger agent}
  GET /account/companies/{membership}/access-log: {names: membership, may: stranger agent}
  GET /account/companies/{membership}/postal-address: {names: membership, may: stranger agent}
  POST /account/companies/{membership}/postal-address: {names: membership, may: stranger agent}
  POST /account/companies/{membership}/postal-address/remove: {names: membership, may: stranger agent}
  POST /account/companies/{membership}: {names: membership, may: stranger agent, sends: {_review: remove}}
  GET /account/companies/{membership}/postal-address/remove: {names: membership}
  POST /hall/visit/companies/{membership}/serve: {names: membership, may: ""}

  POST /account/mandates/{mandate}/accept: {names: mandate, may: stranger agent}
  POST /account/mandates/{mandate}/act: {names: mandate, may: stranger agent}
  GET /account/mandates/{mandate}/end: {names: mandate}
  POST /account/mandates/{mandate}/end: {names: mandate, once: true}

  GET /account/mandates/asked/{request}: {names: mandate-request, may: citizen}
  GET /account/mandates/asked/{request}/now: {names: mandate-request, may: citizen}
  POST /account/mandates/asked/{request}/end: {names: mandate-request, may: citizen, once: true}
  POST /agree/{request}: {names: mandate-request, may: stranger agent, once: true}
  POST /agree/{request}/decline: {names: mandate-request, may: stranger agent, once: true}
  GET /hall/guardianships/{mandate}: {names: mandate, may: ""}
  POST /hall/guardianships/{mandate}: {names: mandate, may: ""}
  GET /hall/guardianships/{mandate}/end: {names: mandate, may: ""}
  POST /hall/guardianships/{mandate}/end: {names: mandate, may: ""}
  POST /hall/visit/guardianships/{mandate}/serve: {names: mandate, may: ""}
  GET /hall/visit/guardianships/{mandate}/end: {names: mandate, may: ""}
  POST /hall/visit/guardianships/{mandate}/end: {names: mandate, may: ""}
  POST /hall/visit/family/{request}: {names: mandate-request, may: ""}

  GET /messages/{message}: {names: message, tells: handed-on}
  POST /messages/{message}: {names: message, sends: {action: x}, tells: handed-on}
  GET /work/messages/{message}: {names: message, tells: handed-on}
  POST /work/messages/{message}: {names: message, sends: {action: x}, tells: handed-on}
  GET /answers/{message}: {names: message, may: ""}
  GET /pictures/{matter}/{picture}: {names: message anonymous-rating rating}
  GET /work/rectifications/{rectification}: {names: rectification anonymous-rating}
  POST /work/rectifications/{rectification}: {names: rectification anonymous-rating, sends: {action: x}}
  GET /work/evidence/{request}: {names: evidence-request}
  POST /work/evidence/{request}: {names: evidence-request}

  GET /department/subscriptions/{name}: {names: subscription}
  POST /department/subscriptions/{name}:
    - {names: subscription, sends: {action: pause}}
    - {names: subscription, sends: {action: resume}}
    - {names: subscription, sends: {action: retry-failed}}
    - {names: subscription, sends: {action: resend-delivery, delivery: "{delivery}"}}
    - {names: subscription, sends: {action: resend-delivery, failed: "{delivery}"}}
    - {names: queue, sends: {action: resend-event, event: "1"}}
    - {names: queue, may: supervisor, sends: {action: add-client, client_name: ""}}
    - {names: queue, may: supervisor, sends: {action: rotate-client, id: "{client_id}", which: previous}}
    - {names: queue, may: supervisor, once: true, sends: {action: disable-client, id: "{client_id}", sure: "yes"}}
  GET /department/places/{place}: {names: place}
  GET /department/places/{place}/publication: {names: place, may: officers}
  POST /department/places/{place}/publication: {names: place, may: officers}
  POST /department/places/{place}/publication/name: {names: place, may: officers}
  GET /department/places/{place}/merge: {names: place, may: officers}
  POST /department/places/{place}/merge: {names: place, may: officers}
  GET /department/places/{place}/remove: {names: place, may: officers}
  POST /department/places/{place}/remove: {names: place, may: officers, once: true}
  GET /department/bulletins/{bulletin}: {names: bulletin}
  POST /department/bulletins/{bulletin}: {names: bulletin, may: officers, sends: {action: x}}
  GET /department/bulletins/{bulletin}/edit: {names: bulletin}
  POST /department/bulletins/{bulletin}/edit: {names: bulletin, sends: {revision: 99, kind: news, title-en: x, text-en: x}}
  POST /department/bulletins/{bulletin}/posts/{post}: {names: bulletin, may: officers, spared: There is no site to which it could be posted.}
  POST /department/bulletins/{bulletin}/files: {names: bulletin, may: officers, sends: {file: scan.txt}}
  GET /department/bulletins/{bulletin}/files/{file}: {names: bulletin}
  POST /department/bulletins/{bulletin}/files/{file}: {names: bulletin, may: officers, once: true}
  GET /api/v1/bulletins/{bulletin}: {names: bulletin, may: ""}
  GET /bulletins/{bulletin}: {names: bulletin, may: ""}
  GET /bulletins/{bulletin}/files/{file}: {names: bulletin, may: ""}
  HEAD /bulletins/{bulletin}/files/{file}: {names: bulletin, may: ""}
  GET /department/items/{code}/preview/{view}: {names: item-review, may: supervisor}
  POST /department/items/{code}/preview/{view}: {names: item-review, may: supervisor}
  GET /department/offers/new/{code}: {names: listed-item}
  POST /department/offers/new/{code}: {names: listed-item}
  GET /department/offers/new/{code}/blank.xlsx: {names: listed-item}
  GET /department/offers/{offer_list}: {names: offer-list}
  POST /department/offers/{offer_list}: {names: offer-list}
  POST /department/offers/{offer_list}/check: {names: offer-list}
  GET /department/offers/{offer_list}/export.xlsx: {names: offer-list}
  GET /department/offers/{offer_list}/cancel: {names: offer-list}
  POST /department/offers/{offer_list}/cancel: {names: offer-list}
  GET /department/offers/{offer_list}/cancel/{line}: {names: offer-list}
  POST /department/offers/{offer_list}/cancel/{line}: {names: offer-list}
  GET /work/jobs/{job}: {names: page-job}
  POST /work/jobs/{job}: {names: page-job, once: true}
  GET /work/jobs/{job}/file: {names: page-job}
  GET /department/items/{code}/review: {names: item-review}
  POST /department/items/{code}/review: {names: item-review, sends: {do: x}}
  GET /department/items/{code}/versions: {names: item-review, may: supervisor}
  POST /department/items/{code}/versions: {names: item-review, may: supervisor}
  POST /department/items/{code}/withdrawal: {names: item-review, may: supervisor, sends: {do: restore}}
  GET /department/items/{code}/service: {names: item-forms}
  POST /department/items/{code}/service: {names: item-forms, sends: {revision: 999999}}
  GET /department/items/{code}/questions: {names: item-forms}
  POST /department/items/{code}/questions: {names: item-forms, sends: {revision: 999999}}
  GET /department/items/{code}/documents: {names: item-forms}
  POST /department/items/{code}/documents: {names: item-forms, sends: {revision: 999999}}
  GET /department/items/{code}/parts: {names: item-forms}
  POST /department/items/{code}/parts: {names: item-forms, sends: {revision: 999999}}
  GET /department/items/{code}/agreement: {names: bundle}
  POST /department/items/{code}/agreement: {names: bundle, sends: {do: x}}
  GET /department/items/{code}/procedure: {names: item-forms}
  POST /department/items/{code}/procedure: {names: item-forms, sends: {revision: 999999}}
  GET /department/items/{code}/file: {names: item-forms}
  POST /department/items/{code}/file: {names: item-forms, sends: {revision: 999999}}
  GET /department/items/{code}/discard: {names: item-forms}
  POST /department/items/{code}/discard: {names: item-forms, sends: {revision: 999999}}
  GET /department/items/{code}/source.yaml: {names: item-forms}
  GET /department/items/{code}/forms: {names: item-forms, may: supervisor operator}
  POST /department/items/{code}/forms: {names: item-forms, may: supervisor operator, sends: {kind: blank}}
  GET /department/additions/{code}: {names: imported-item}
  POST /department/additions/{code}: {names: imported-item}
  GET /department/additions/{code}/preview/{view}: {names: imported-item}
  POST /department/additions/{code}/preview/{view}: {names: imported-item}
  GET /department/online-forms/{file}: {names: paper-form}
  POST /department/online-forms/{file}: {names: paper-form, sends: {revision: 999999}}
  POST /department/online-forms/{file}/read: {names: paper-form}
  GET /department/online-forms/{file}/review: {names: paper-form}
  POST /department/online-forms/{file}/review: {names: paper-form, sends: {do: submit}}
  GET /department/online-forms/{file}/sample: {names: paper-form}
  GET /department/texts/{text}: {names: standard-text, may: supervisor}
  POST /department/texts/{text}: {names: standard-text, may: supervisor, sends: {revision: 99, title-en: x, text-en: x}}
  GET /department/texts/{text}/remove: {names: standard-text, may: supervisor}
  POST /department/texts/{text}/remove: {names: standard-text, may: supervisor, sends: {revision: 99}}
  GET /department/letters/batches/{batch}/letters.pdf: {names: letters}
  POST /department/letters/batches/{batch}/posted: {names: letters}

  GET /operator/platform/case: {names: case, may: operator, sends: {number: "{number}"}}
  GET /operator/platform/case/rating: {names: case, may: operator, sends: {number: "{number}"}}
  GET /operator/staff/{subject}: {names: member}
  POST /operator/staff/{subject}/grant: {names: member, sends: {roles: x}}
  POST /operator/staff/{subject}/revoke: {names: member, sends: {roles: x}}
  GET /operator/staff/{subject}/invitation.pdf: {names: member}
  POST /operator/staff/{subject}/invite: {names: member}
  GET /operator/staff/{subject}/details: {names: member}
  POST /operator/staff/{subject}/details: {names: member, sends: {email: x}}
  GET /operator/staff/{subject}/{change}: {names: member}
  POST /operator/staff/{subject}/{change}: {names: member}
  GET /operator/clients/{client_id}: {names: managed-client}
  POST /operator/clients/{client_id}: {names: managed-client, sends: {name: ""}}
  POST /operator/clients/{client_id}/move: {names: managed-client, sends: {department: "no such"}}
  GET /operator/clients/{client_id}/{change}: {names: managed-client}
  POST /operator/clients/{client_id}/{change}: {names: managed-client}
  GET /auditor/reports/{report}: {names: report}
  POST /auditor/reports/{report}: {names: report}

# A browser asks for these when the page that answered a post is loaded again. They look at nothing.
leads-back:
  - GET /operator/clients/{client_id}/move
  - GET /cases/{number}/actions
  - GET /cases/{number}/confirmations
  - GET /cases/{number}/declarations
  - GET /cases/{number}/notes
  - GET /cases/{number}/answer
  - GET /cases/{number}/second-officer
  - GET /cases/{number}/opinions/{opinion}
  - GET /joint/{number}/withdraw
  - GET /drafts/{draft}/renew
  - GET /drafts/{draft}/qr
  - GET /drafts/{draft}/questions
  - GET /drafts/{draft}/documents/{document}
  - GET /drafts/{draft}/earlier/{document}
  - GET /drafts/{draft}/check/documents/{document}
  - GET /drafts/{draft}/check/earlier/{document}
  - GET /drafts/{draft}/check/remove-document
  - GET /drafts/{draft}/remove-document
  - GET /drafts/{draft}/submit
  - GET /drafts/{draft}/submit-to-officer
  - GET /drafts/{draft}/registers/{document}
  - GET /joint/{number}/documents/{document}
  - GET /cases/{number}/documents/{document}
  - GET /cases/{number}/correct/documents/{document}
  - GET /cases/{number}/correct/earlier/{document}
  - GET /cases/{number}/correct/remove-document
  - GET /cases/{number}/remove-document
  - GET /drafts/{draft}/move-document
  - GET /drafts/{draft}/check/move-document
  - GET /cases/{number}/correct/move-document
  - GET /cases/{number}/move-document
  - GET /kiosk/cases/{number}/correct/questions
  - GET /kiosk/print/cases/{number}/{document}
  - GET /kiosk/print/drafts/{draft}/{document}
  - GET /kiosk/print/results/{number}
  - GET /kiosk/print/notices/{number}/{sequence}
  - GET /kiosk/print/proofs/{proof_id}
  - GET /department/registers/{code}/counter
  - GET /kiosk/print/receipts/{number}
  - GET /cases/{number}/result/revocation
  - GET /certificates/{number}/apply
  - GET /certificates/{number}/renew
  - GET /cases/{number}/progress-code
  - GET /cases/{number}/declarations/check
  - GET /cases/{number}/evidence/{document}
  - GET /account/evidence/{number}/{document}
  - GET /department/bulletins/{bulletin}/files
  - GET /cases/{number}/undo
  - GET /cases/{number}/call
  - GET /cases/{number}/missing
  - GET /hall/visit/cases/{number}/next
  - GET /hall/visit/items/{code}/form
  - GET /items/{code}/confirmation

# They say the same to everybody, or are about the caller's own account.
open:
  - GET /records/{record_type}
  - POST /records/{record_type}
  - GET /tour/specimens/{document}
  - POST /api/v1/joint-cases
  - GET /api/v1/items/{code}
  - GET /api/v1/items/{code}/known-answers
  - GET /api/v1/items/{code}/licences
  - GET /api/v1/lists/{code}
  - GET /api/v1/halls/{hall}
  - GET /api/v1/halls/{hall}/board
  - GET /api/v1/halls/{hall}/lines
  - GET /halls/{hall}
  - GET /halls/{hall}/board
  # a hall is public. `tests/integration/gateway/test_hall_devices.py` tries who may call these five
  - GET /halls/{hall}/figures
  - GET /api/v1/halls/{hall}/bookings
  - GET /api/v1/halls/{hall}/arrivals
  - POST /api/v1/halls/{hall}/arrivals
  - POST /api/v1/halls/{hall}/tickets
  - PUT /api/v1/halls/{hall}/tickets/{key}
  - GET /items/{code}
  - GET /items/{code}/forms/{document}/{kind}
  - GET /halls/{hall}/book
  - GET /items/{code}/book
  - POST /items/{code}/book
  - GET /items/{code}/apply
  - POST /items/{code}/apply
  - POST /items/{code}/confirmation
  - GET /items/{code}/remind
  - POST /items/{code}/remind
  - POST /hall/visit/items/{code}/form
  - GET /kiosk/apply/{code}
  - POST /kiosk/apply/{code}
  - GET /app/offline/items/{code}
  - GET /app/manifest/{language}
  - GET /site-pictures/{name}
  - GET /api/v1/places/{place}
  - GET /rate/places/{place}
  - POST /rate/places/{place}
  - GET /rate/places/{place}/thanks
  - POST /rate/places/{place}/thanks
  - GET /login/with/{name}
  - GET /login/with/{name}/again
  - GET /login/from/{name}
  - GET /account/access-log/{entry}/report
  - GET /account/access-log
  - POST /api/v1/mandates
  - GET /messages/new
  - GET /hall/visit/message
  - GET /progress
  - GET /rate
  - GET /account/security/address/{way}
  - POST /account/security/address/{way}
  - POST /account/security/address/{way}/code
  - GET /operator/city/halls/{code}/lines
  - POST /operator/city/halls/{code}/lines
  - GET /operator/city/halls/{code}/lines/{letter}
  - POST /operator/city/halls/{code}/lines/{letter}
  - GET /operator/city/{kind}
  - GET /operator/city/{kind}/{code}
  - POST /operator/city/{kind}/{code}
  - POST /operator/city/{kind}/{code}/{change}
  - GET /operator/clients/new/{template}
  - POST /operator/clients/new/{template}
  - GET /operator/imports/{upload}
  - POST /operator/imports/{upload}
  - POST /operator/imports/{upload}/choices
  - POST /operator/imports/{upload}/defaults
  - GET /operator/imports/{upload}/changes.xlsx
  - GET /operator/texts/{event}
  - POST /operator/texts/{event}

# Whoever has the secret in the address, or the code of the case, may. Tests of their own try wrong ones.
secret:
  - GET /tickets/{ticket}
  - GET /tickets/{ticket}/give-up
  - POST /tickets/{ticket}/give-up
  - POST /bring/papers/{document}
  - GET /api/v1/progress/{number}
  - GET /api/v1/verify/{code}
  - GET /verify/{code}
  - GET /recover/link/{code}
  - GET /join/{code}
  - GET /first-operator/{code}
  - POST /first-operator/{code}
  - GET /not-me/{code}
  - GET /unsubscribe/{token}
  - POST /unsubscribe/{token}
  - GET /account/wechat/{sealed}
  - POST /account/wechat/{sealed}
  - POST /callbacks/sms/{provider}/{secret}
  - POST /callbacks/sms/{provider}/{secret}/replies
