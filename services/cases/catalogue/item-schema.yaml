# What one version of a service item looks like (docs/editors/long-form.md explains it). `form` is a schema of its own and is
# checked as one. That every text is said in every language is checked besides: which ones are needed depends on `online`.
$schema: https://json-schema.org/draft/2020-12/schema
type: object
additionalProperties: false
required: [code, version, online, name, kind, department, region, level, audience]
properties:
  # codes are parts of a routing key: no dots
  code: {type: string, pattern: "^[A-Za-z0-9][A-Za-z0-9-]{1,63}$"}
  version: {type: integer, minimum: 1}
  online: {type: boolean}
  # the other site at which people apply. Such an item is never open. `client` is the site's OAuth client, if it has one
  external:
    type: object
    additionalProperties: false
    required: [url, name]
    properties:
      url: {type: string, minLength: 1}
      name: {$ref: "#/$defs/languages"}
      client: {type: string, minLength: 1, maxLength: 64}
  official_code: {type: string, minLength: 1, maxLength: 64}
  # items with the same value are one service in several districts (siblings), and people see one card for them
  service: {$ref: "#/$defs/item"}
  # it was generated from a service guide, and has no questions of its own. Lists and the search put such items last
  generated: {const: true}
  # the choices of the question `situation`. They stand outside the form, because a guide that is not open has none
  situations:
    type: array
    minItems: 2
    maxItems: 500
    items:
      type: object
      additionalProperties: false
      required: [code, name]
      properties: {code: {$ref: "#/$defs/code"}, name: {$ref: "#/$defs/languages"}}
  name: {$ref: "#/$defs/languages"}
  main_item: {$ref: "#/$defs/languages"}
  summary: {$ref: "#/$defs/languages"}
  keywords:
    type: object
    additionalProperties: false
    properties:
      zh-Hans: {$ref: "#/$defs/words"}
      zh-Hant: {$ref: "#/$defs/words"}
      en: {$ref: "#/$defs/words"}
  kind: {enum: [licence, benefit, confirmation, award, ruling, other, public-service]}
  # what people look for it under: turns of life first, then themes (catalogue/themes.py). Without any, its department says it
  themes:
    type: array
    minItems: 1
    maxItems: 5
    uniqueItems: true
    items:
      enum:
        - child
        - school-start
        - work-life
        - moving
        - marriage
        - business
        - illness
        - old-age
        - death
        - registration
        - family
        - health
        - work
        - benefits
        - education
        - housing
        - transport
        - companies
        - land
        - leisure
        - law
        - others
  # who is offered it on the first page: people of that age, or those who were granted one of these items of late
  offered:
    type: object
    additionalProperties: false
    minProperties: 1
    maxProperties: 1
    properties:
      from_age: {type: integer, minimum: 1, maximum: 120}
      after:
        type: object
        additionalProperties: false
        required: [items, days]
        properties:
          items: {type: array, minItems: 1, maxItems: 10, uniqueItems: true, items: {$ref: "#/$defs/item"}}
          days: {type: integer, minimum: 1, maximum: 3660}
  department: {$ref: "#/$defs/code"}
  department_name: {$ref: "#/$defs/languages"}
  # who by law is competent and issues the results, if that is not the department that works on the cases here
  authority: {$ref: "#/$defs/code"}
  region: {type: string, pattern: "^[1-9][0-9]{5}([0-9]{3}|[0-9]{6})?$"}
  level: {enum: [national, provincial, municipal, county, township, village]}
  audience: {enum: [individual, organisation, any]}
  # how sure it must be who applies: 1 said, 2 checked, 3 in person
  assurance: {enum: [1, 2, 3]}
  # an exception to the city's choice; a second factor gives level 2, but no verified identity
  verified_identity: {enum: [required, optional]}
  # wholly online, checked online and finished in person, or at a counter only. Without it, pages claim none of these
  handling: {enum: [online, visit, counter]}
  # for how many years the archive keeps the case files
  retention: {enum: [10, 30, permanent]}
  # false if nobody may apply for another person
  agents: {type: boolean}
  # for whom pages let people apply. Without it, they offer everybody
  relations:
    type: array
    minItems: 1
    uniqueItems: true
    items: {enum: [self, child, newborn, adult, employee, deceased]}
  # applications in which everything is proved are approved at their filing
  automatic:
    type: object
    additionalProperties: false
    properties:
      assurance: {enum: [2, 3]}
      unread: {$ref: "#/$defs/names"}
      listed: {type: boolean}
  promised_days: {type: integer, minimum: 0, maximum: 3660}
  statutory_days: {type: integer, minimum: 1, maximum: 3660}
  day_unit: {enum: [working, calendar]}
  # the longest extension in working days, and the law that allows it. Each needs the other
  extension_days: {type: integer, minimum: 1, maximum: 365}
  extension_rule: {$ref: "#/$defs/languages"}
  # whether it takes requests for government information. Without it, its name and legal basis decide
  information_request: {type: boolean}
  fee:
    type: object
    additionalProperties: false
    required: [amount, text]
    properties:
      amount: {type: string, pattern: "^[0-9]+([.][0-9]{1,2})?$"}
      text: {$ref: "#/$defs/languages"}
      # what the amount is for; joint items add up the amounts of their parts only if each says it
      per: {enum: [once, month, year, piece]}
  legal_basis: {$ref: "#/$defs/languages"}
  # a suit against a decision is only possible after an administrative review (行政复议法, article 23)
  review_first: {type: boolean}
  # what the service guide says in its own words. It is only shown
  guide:
    type: object
    additionalProperties: false
    minProperties: 1
    properties:
      # for whom the service is. A generated item for `any` audience without this has an unknown one
      audience: {$ref: "#/$defs/languages"}
      # who may apply
      conditions: {$ref: "#/$defs/languages"}
      # a fee without a known amount. An item that has neither this nor `fee` has an unknown fee
      fee: {$ref: "#/$defs/languages"}
      # a note on the time limits
      time_limits: {$ref: "#/$defs/languages"}
      # the words with which the guide says that nothing must be handed in
      no_documents: {$ref: "#/$defs/languages"}
      place: {$ref: "#/$defs/languages"}
      hours: {$ref: "#/$defs/languages"}
      phone: {$ref: "#/$defs/languages"}
      complaints: {$ref: "#/$defs/languages"}
  documents:
    type: array
    maxItems: 50
    items:
      type: object
      additionalProperties: false
      required: [code, name, required, source, electronic, proofs]
      properties:
        code: {$ref: "#/$defs/code"}
        name: {$ref: "#/$defs/languages"}
        required: {type: boolean}
        source: {enum: [applicant, department, platform]}
        # whether an electronic certificate serves as well as paper
        electronic: {type: boolean}
        # any one of these papers serves; each stands in papers.yaml or is the result of an item
        proofs: {type: array, minItems: 1, maxItems: 10, uniqueItems: true, items: {$ref: "#/$defs/code"}}
        # whether it may follow after a provisional acceptance, and whether a commitment may stand in for it
        may_follow: {type: boolean}
        may_be_declared: {type: boolean}
        hint: {$ref: "#/$defs/languages"}
        # how its source finds it: its key -> the field of the form. Without it, it is not fetched. An applicant's own
        # document with keys is fetched if they agree, and handed in otherwise
        keys:
          type: object
          minProperties: 1
          maxProperties: 10
          propertyNames: {pattern: "^[a-z][a-z0-9_]{0,39}$"}
          additionalProperties: {type: string}
        # the mutual check: field of the form -> the field of the evidence that says the same
        compare:
          type: object
          minProperties: 1
          maxProperties: 30
          propertyNames: {pattern: "^[a-z][a-z0-9_]{0,39}$"}
          additionalProperties: {type: string}
        # the applicant's own record in a register stands for it (docs/editors/records.md): its type, the fields and the
        # months of rows that are stored, question -> the field that prefills it, and the field that limits a payment
        record:
          type: object
          additionalProperties: false
          required: [type, fields]
          properties:
            type: {type: string, pattern: "^[a-z][a-z0-9-]{0,63}$"}
            fields: {type: array, minItems: 1, maxItems: 30, uniqueItems: true, items: {type: string, maxLength: 64}}
            months: {type: integer, minimum: 1, maximum: 120}
            fills: {type: object, maxProperties: 30, additionalProperties: {type: string}}
            balance: {type: string}
        # working days that the source has to answer; three unless it says so
        answer_days: {type: integer, minimum: 1, maximum: 30}
        # what its files may be (onehall/contracts/files.py), pdf, jpeg and png unless it says so; and how many
        accept: {type: array, minItems: 1, uniqueItems: true, items: {enum: [pdf, jpeg, png, docx, ofd]}}
        files: {type: integer, minimum: 1, maximum: 30}
        # how large one may be; 20 unless it says less
        megabytes: {type: integer, minimum: 1, maximum: 20}
        # by when the applicant has to bring it: a case is not filed without, unless it says acceptance
        needed: {enum: [filing, acceptance]}
        # it is a form of the office, which may attach a blank and a sample. Word, WPS and Excel files are accepted, too
        is_form: {type: boolean}
        # the answers replace the form, once the applicant has confirmed its statement of truth
        filled_online: {type: boolean}
        statement: {$ref: "#/$defs/languages"}
        # the questions that exist only for this form. Whoever uploads the form may leave all of them out
        questions: {$ref: "#/$defs/names"}
        # no confirmation suffices: the answers are printed, signed and uploaded
        signed_on_paper: {type: boolean}
        # the SHA-256 of the redrawn blank into which the answers are printed
        layout: {type: string, pattern: "^[0-9a-f]{64}$"}
        # it is the applicant's own ID card, which is not asked of an account of level 3
        is_own_id: {type: boolean}
        # it is the ID card of the company's legal representative, who is not asked for it when they file at level 3
        is_representative_id: {type: boolean}
        # a compound material, which pages do not offer. What is handed in under its code provides all its parts
        is_split: {type: boolean}
        part_of: {$ref: "#/$defs/code"}
        # applicants may say why they do not have it, and file. An import sets it where it has guessed the necessity
        may_be_absent: {type: boolean}
        # whose it is. A company that files for itself is not asked for the applicant's business licence
        holder: {enum: [applicant, agent, representative, spouse, other]}
        # `holder` and `is_own_id` hold only in these situations. In the others it is somebody else's
        own_in: {type: array, minItems: 1, uniqueItems: true, items: {type: string}}
        # it is asked for only with these answers, or once for each row of a group. Then `required` is false, so that
        # clients which do not know these keys never demand it, and `required_then` says whether it is required
        only_if: {$ref: "#/$defs/one_of"}
        only_within: {$ref: "#/$defs/within"}
        only_any: {$ref: "#/$defs/any_of"}
        for_each: {type: string}
        required_then: {type: boolean}
  steps:
    type: array
    minItems: 1
    maxItems: 30
    items:
      type: object
      additionalProperties: false
      required: [code, name, role, next]
      properties:
        code: {$ref: "#/$defs/code"}
        name: {$ref: "#/$defs/languages"}
        role: {enum: [applicant, clerk, officer, platform]}
        # another department than the item's own
        department: {$ref: "#/$defs/code"}
        # at most so many, in the item's unit; the time of an applicant's step does not count
        days: {type: integer, minimum: 0, maximum: 3660}
        # of what its place in the procedure allows, only these (docs/integrate/api/cases.md)
        actions:
          type: array
          uniqueItems: true
          items:
            enum:
              - accept
              - accept_provisionally
              - not_accept
              - request_correction
              - suspend
              - finish_step
              - approve
              - refuse
              - delegate
        # departments that the step may be passed to
        delegates: {type: array, maxItems: 10, uniqueItems: true, items: {$ref: "#/$defs/code"}}
        # a step of the applicant that is a visit to the office, so only staff can confirm it
        in_person: {const: true}
        # it cannot be completed before so many whole days have passed, in the item's unit
        min_days: {type: integer, minimum: 1, maximum: 366}
        # whoever has ended the previous step of staff cannot end this one
        another_officer: {type: boolean}
        # cases with other answers skip it
        only_if: {$ref: "#/$defs/one_of"}
        only_within: {$ref: "#/$defs/within"}
        only_any: {$ref: "#/$defs/any_of"}
        # with these answers in its record, an approval needs a reason
        not_passed:
          type: object
          additionalProperties: false
          properties:
            only_if: {$ref: "#/$defs/one_of"}
            only_within: {$ref: "#/$defs/within"}
            only_any: {$ref: "#/$defs/any_of"}
        # what staff fill in before they complete it
        form:
          type: object
          required: [type, additionalProperties, required, properties]
          properties:
            type: {const: object}
            additionalProperties: {const: false}
            x-order: {$ref: "#/$defs/names"}
            properties:
              type: object
              minProperties: 1
              maxProperties: 30
              propertyNames: {pattern: "^[a-z][a-z0-9_]{0,39}$"}
              additionalProperties: {$ref: "#/$defs/field"}
        # what is uploaded before it is completed, such as photos or a receipt
        files:
          type: object
          additionalProperties: false
          required: [name]
          properties:
            name: {$ref: "#/$defs/languages"}
            hint: {$ref: "#/$defs/languages"}
            optional: {type: boolean}
        # the first step is the start, one without a next step is an end
        next: {type: array, maxItems: 10, uniqueItems: true, items: {$ref: "#/$defs/code"}}
  result:
    type: object
    additionalProperties: false
    required: [code, name, form, electronic]
    properties:
      code: {$ref: "#/$defs/code"}
      name: {$ref: "#/$defs/languages"}
      form: {enum: [certificate, decision, record, payment]}
      electronic: {type: boolean}
      # what an approval does with a document of the type `code`. Services with an effect on one type are a family
      effect: {enum: [issues, replaces, renews, ends, pays, answers, acknowledges, decides]}
      # the situations in which it does something else
      situation_effects:
        type: object
        minProperties: 1
        maxProperties: 500
        additionalProperties: {enum: [issues, replaces, renews, ends, pays, answers, acknowledges, decides]}
      # with `answers`: the type of record that the department's register shows at once, without a case
      record_type: {$ref: "#/$defs/code"}
      # the office takes back the paper that is replaced or ended
      hand_back: {type: boolean}
      # the officer is warned before a holder gets a second one
      one_per_holder: {type: boolean}
      # who holds a type of the city's own, as confirmed with its family. papers.yaml says it for the shipped types
      held_by: {enum: [person, company, either]}
      # whom a payment concerns: only the people in the form, or always another one. Without it, the officer is asked
      concerns: {enum: [applicant, other]}
      # what a payment is made only once for. `death` implies `relations: [deceased]` and `concerns: other`;
      # `invoice` needs `counts_once`
      once_per: {enum: [person, death, invoice, period]}
      # services with the same word here pay one benefit, so that their payments count together
      benefit: {$ref: "#/$defs/code"}
      # how the citizen gets it; without it: a paper at the counter or by post, an electronic one by download as well
      delivery: {type: array, minItems: 1, uniqueItems: true, items: {enum: [download, counter, post]}}
      # when people are told to collect it; `at-approval` unless it says so
      collection: {enum: [at-approval, announced, none]}
      valid_months: {type: integer, minimum: 1, maximum: 1200}
      # the answers of the form that are its first and its last day
      validity:
        type: object
        additionalProperties: false
        required: [until]
        properties: {from: {type: string}, until: {type: string}}
      # the columns that are printed in an annex, each as `group.column`
      annex: {type: array, minItems: 1, maxItems: 60, uniqueItems: true, items: {type: string}}
      # from so many days before its last day its holder may renew it, and is reminded; 30 outside a family
      renewable_days_before_end: {type: integer, minimum: 1, maximum: 366}
      # which answers of the form it states; the first one names whom it is about
      fields: {type: array, minItems: 1, maxItems: 30, uniqueItems: true, items: {type: string}}
      # the official names of what it states, where the form asks in everyday words
      labels: {type: object, minProperties: 1, maxProperties: 60, additionalProperties: {$ref: "#/$defs/languages"}}
      # the document whose picture it shows, as a card shows its holder
      photo: {$ref: "#/$defs/code"}
      # a department has added the photo to an imported guide. Staff can ask for it, whatever the answers are
      photo_is_added: {type: boolean}
      # the imported service concerns nothing but the applicant, so nobody states a subject
      is_about_applicant_only: {type: boolean}
      # the approving decision is itself the result, so it bears the result's name. Never set it for a licence on paper
      name_is_title: {type: boolean}
      # of these: a newer certificate takes the place of the holder's earlier ones that state the same there. Without
      # it they stay good until their last day
      replaces_by: {type: array, minItems: 1, maxItems: 10, uniqueItems: true, items: {type: string}}
      # what the office fills in when it approves. `valid_until` is the last day of the result, instead of `valid_months`
      granted:
        type: object
        additionalProperties: false
        required: [properties]
        properties:
          required: {type: array, maxItems: 30, uniqueItems: true, items: {type: string}}
          x-order: {$ref: "#/$defs/names"}
          properties:
            type: object
            minProperties: 1
            maxProperties: 30
            propertyNames: {pattern: "^[a-z][a-z0-9_]{0,39}$"}
            additionalProperties: {$ref: "#/$defs/granted"}
      # it has no effect, but stored items and editors' files may have it
      complete: {type: boolean}
    # the first field names the person
    dependentRequired: {granted: [fields], situation_effects: [effect], hand_back: [effect], one_per_holder: [effect], record_type: [effect]}
  # papers that this item asks for, that no item gives and that papers.yaml does not know: as they are described there
  papers:
    type: object
    maxProperties: 50
    propertyNames: {$ref: "#/$defs/code"}
    additionalProperties:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: "#/$defs/languages"}
        issuer: {$ref: "#/$defs/languages"}
        held: {type: boolean}
        # who is asked for it: a department, or an organisation under an agreement, by its code
        given_by:
          type: object
          additionalProperties: false
          minProperties: 1
          maxProperties: 1
          properties: {department: {$ref: "#/$defs/code"}, organisation: {$ref: "#/$defs/code"}}
  channels: {type: array, minItems: 1, uniqueItems: true, items: {enum: [hall, web, app, kiosk]}}
  # what must hold before one may apply. It is said before the form, as advice (services/cases/filing/eligibility)
  conditions:
    type: array
    minItems: 1
    maxItems: 10
    items:
      type: object
      additionalProperties: false
      required: [otherwise]
      properties:
        # a day that the form asks for; it is asked before the form if nobody knows it
        field: {type: string}
        # that day is so many months ago, or more
        months_ago: {type: integer, minimum: 1, maximum: 1200}
        # that day is the birthday of somebody of this age, in years
        age:
          type: object
          additionalProperties: false
          minProperties: 1
          properties: {from: {type: integer, minimum: 1, maximum: 150}, to: {type: integer, minimum: 0, maximum: 150}}
        # a certificate that the applicant must hold, or must not hold yet: the `result.code` of an item
        holds: {$ref: "#/$defs/code"}
        lacks: {$ref: "#/$defs/code"}
        # what to do if it does not hold
        otherwise: {$ref: "#/$defs/languages"}
      oneOf:
        - {required: [field, months_ago]}
        - {required: [field, age]}
        - {required: [holds], not: {required: [field]}}
        - {required: [lacks], not: {required: [field]}}
  # whom the form asks about: who fills it in is asked about answers that cannot be true (onehall/contracts/doubts)
  persons:
    type: object
    minProperties: 1
    maxProperties: 20
    propertyNames: {$ref: "#/$defs/code"}
    additionalProperties:
      type: object
      additionalProperties: false
      minProperties: 1
      properties:
        # the fields that ask for these
        name: {type: string}
        id_number: {type: string}
        birth_date: {type: string}
        sex: {type: string}
        # what this person must be, as a mother is female
        is: {enum: [female, male]}
        # another one of these, who is at least a generation younger
        older_than: {$ref: "#/$defs/code"}
  # the answer that says whom or what an application is about. Without it, this is the first name in `result.fields`
  named_by: {type: string}
  # answers that count only once, such as the number of an invoice: staff are told which other case has the same
  counts_once:
    type: array
    minItems: 1
    maxItems: 5
    items:
      type: object
      additionalProperties: false
      required: [answers]
      properties:
        # fields of the form; several are one number together, such as the code and the number of an invoice
        answers: {type: array, minItems: 1, maxItems: 5, uniqueItems: true, items: {type: string}}
        # items with the same word here share their numbers. Without it, only cases of this item are compared
        shared_as: {$ref: "#/$defs/code"}
  # for who has what registers find everything by: one page with all that they say, and one button that files
  confirmation:
    type: object
    additionalProperties: false
    required: [found_by, asks]
    properties:
      # answers by which registers find the documents; the applicant's own ID number need not be typed
      found_by: {type: array, minItems: 1, maxItems: 5, uniqueItems: true, items: {type: string}}
      # questions that nobody but the applicant can answer
      asks: {type: array, maxItems: 5, uniqueItems: true, items: {type: string}}
      # answers that nearly everybody gives. They are shown, and can be changed
      begins_with: {type: object, minProperties: 1, additionalProperties: {type: [string, integer, boolean]}}
      # a field that nobody has an answer for -> the one that has the same answer for most
      same_as: {type: object, minProperties: 1, additionalProperties: {type: string}}
  # a kind word to the applicant: when the application was sent, and when it was granted
  wishes:
    type: object
    additionalProperties: false
    minProperties: 1
    properties:
      sent: {$ref: "#/$defs/languages"}
      granted: {$ref: "#/$defs/languages"}
  questions:
    type: array
    maxItems: 50
    items:
      type: object
      additionalProperties: false
      required: [question, answer]
      properties:
        question: {$ref: "#/$defs/languages"}
        answer: {$ref: "#/$defs/languages"}
  cross_region:
    type: object
    additionalProperties: false
    required: [scope]
    properties:
      scope: {enum: [none, city, province, nation, regions]}
      # with `regions`: the areas (GB/T 2260, of any level) in whose halls it may be filed besides
      regions: {type: array, minItems: 1, maxItems: 100, uniqueItems: true, items: {type: string, pattern: "^[1-9][0-9]{5}$"}}
      text: {$ref: "#/$defs/languages"}
    if: {properties: {scope: {const: regions}}}
    then: {required: [regions]}
    else: {not: {required: [regions]}}
  provisional_acceptance:
    type: object
    additionalProperties: false
    required: [open]
    properties:
      open: {type: boolean}
      days: {type: integer, minimum: 1, maximum: 365}
    if: {properties: {open: {const: true}}}
    then: {required: [days]}
  commitment:
    type: object
    additionalProperties: false
    required: [open]
    properties:
      open: {type: boolean}
      text: {$ref: "#/$defs/languages"}
      # working days from the decision until what was declared is checked; 20 without it
      check_days: {type: integer, minimum: 1, maximum: 365}
  form:
    type: object
    required: [$schema, type, additionalProperties, required, properties]
    properties:
      type: {const: object}
      additionalProperties: {const: false}
      properties:
        propertyNames: {pattern: "^[a-z][a-z0-9_]{0,39}$"}
        additionalProperties: {$ref: "#/$defs/field"}
  layout:
    type: array
    items:
      type: object
      additionalProperties: false
      required: [title, fields]
      properties:
        title: {$ref: "#/$defs/languages"}
        fields: {type: array, minItems: 1, items: {type: string}}
  example: {type: object}
  # of a joint item (docs/integrate/api/joint-cases.md): one form files each of these items
  parts:
    type: array
    minItems: 2
    maxItems: 10
    items:
      type: object
      additionalProperties: false
      required: [item, fields]
      properties:
        item: {$ref: "#/$defs/item"}
        # parts that must be approved before this one begins
        needs: {type: array, maxItems: 9, uniqueItems: true, items: {$ref: "#/$defs/item"}}
        # fields of the joint form, each with the values of which it must have one: else nothing is filed of this part
        only_if: {type: object, minProperties: 1, additionalProperties: {type: array, minItems: 1}}
        # field of the part's form: the field of the joint form that answers it
        fields: {type: object, minProperties: 1, additionalProperties: {type: string}}
        # field of the part's form: what it always is here
        fixed: {type: object, additionalProperties: {type: [string, integer, boolean]}}
        # the code of a part's document in the joint item, where it differs
        documents: {type: object, maxProperties: 50, additionalProperties: {$ref: "#/$defs/code", maxLength: 50, not: {pattern: "--"}}}
allOf:
  # what can be filed here says everything; the rest is a signpost
  - if: {properties: {online: {const: true}}, not: {required: [parts]}}
    then:
      required:
        - promised_days
        - statutory_days
        - day_unit
        - documents
        - steps
        - result
        - channels
        - questions
        - cross_region
        - provisional_acceptance
        - commitment
        - form
        - layout
        - example
  - if: {properties: {online: {const: false}}}
    then:
      not: {anyOf: [{required: [form]}, {required: [layout]}, {required: [example]}, {required: [parts]}]}
  # what its parts say, a joint item does not say again
  - if: {required: [parts]}
    then:
      required: [summary, channels, form, layout, example]
      not:
        anyOf:
          - {required: [promised_days]}
          - {required: [statutory_days]}
          - {required: [documents]}
          - {required: [steps]}
          - {required: [result]}
          - {required: [cross_region]}
          - {required: [provisional_acceptance]}
          - {required: [commitment]}
$defs:
  item: {type: string, pattern: "^[A-Za-z0-9][A-Za-z0-9-]{1,63}$"}
  code: {type: string, pattern: "^[a-z0-9][a-z0-9-]{1,62}[a-z0-9]$"}
  words: {type: array, maxItems: 50, items: {type: string, minLength: 1, maxLength: 60}}
  languages:
    type: object
    additionalProperties: false
    minProperties: 1
    properties:
      zh-Hans: {type: string, minLength: 1, maxLength: 5000}
      zh-Hant: {type: string, minLength: 1, maxLength: 5000}
      en: {type: string, minLength: 1, maxLength: 5000}
  names: {type: array, uniqueItems: true, items: {type: string}}
  decimal: {type: string, pattern: "^-?[0-9]{1,20}([.][0-9]{1,10})?$"}
  # questions, each with the values of which it must have one
  one_of: {type: object, minProperties: 1, additionalProperties: {type: array, minItems: 1}}
  # questions for numbers or days, each with its inclusive bounds
  within:
    type: object
    minProperties: 1
    additionalProperties:
      type: object
      additionalProperties: false
      minProperties: 1
      properties: {from: {type: string}, to: {type: string}}
  # groups of tests. In each group, one test is enough
  any_of:
    type: array
    minItems: 1
    maxItems: 10
    items:
      type: object
      additionalProperties: false
      minProperties: 1
      properties: {if: {$ref: "#/$defs/one_of"}, within: {$ref: "#/$defs/within"}}
  row:
    required: [type, additionalProperties, properties, x-order]
    properties:
      type: {const: object}
      additionalProperties: {const: false}
      x-order: {$ref: "#/$defs/names"}
      properties:
        type: object
        required: [id]
        minProperties: 2
        maxProperties: 31
        propertyNames: {pattern: "^[a-z][a-z0-9_]{0,39}$"}
        properties: {id: {type: object}}
        additionalProperties: {$ref: "#/$defs/field"}
  field:
    type: object
    required: [x-title, type]
    properties:
      # an array has rows, or several choices
      type: {enum: [string, integer, boolean, array]}
      items: {type: object, if: {required: [enum]}, else: {$ref: "#/$defs/row"}}
      maxItems: {type: integer, minimum: 1, maximum: 200}
      # only for the kinds that JSON Schema has no keyword for (onehall/contracts/questions)
      x-kind: {enum: [amount, decimal, day-time, month, rows]}
      x-row-title: {$ref: "#/$defs/languages"}
      # of an amount or a decimal: its decimal places (2 by default), its limits and its unit
      x-decimals: {type: integer, minimum: 0, maximum: 6}
      x-minimum: {$ref: "#/$defs/decimal"}
      x-maximum: {$ref: "#/$defs/decimal"}
      x-unit: {$ref: "#/$defs/languages"}
      # an operand is a question, `group.column` for the total of a column, a group for its number of rows, or a constant. A share is in per cent
      x-computed:
        type: object
        additionalProperties: false
        minProperties: 1
        maxProperties: 1
        properties:
          sum: {type: array, minItems: 1, maxItems: 30, items: {type: string}}
          product: {type: array, minItems: 2, maxItems: 10, items: {type: string}}
          difference: {type: array, minItems: 2, maxItems: 2, items: {type: string}}
          quotient: {type: array, minItems: 2, maxItems: 2, items: {type: string}}
          share: {type: array, minItems: 2, maxItems: 2, items: {type: string}}
      # whether the formula converts %, ‰ and multiples such as 万元. `false` confirms that the bare numbers are meant
      x-convert-units: {type: boolean}
      # the answer identifies a person, so it is masked like an ID number
      x-identifies: {type: boolean}
      # of the beginning of a period: the field with its end
      x-until: {type: string}
      # the shared list of which the answer is an entry
      x-list: {$ref: "#/$defs/code"}
      x-list-other: {const: true}
      # a conditional question needs an answer whenever it is asked
      x-required: {type: boolean}
      x-show-within: {$ref: "#/$defs/within"}
      x-show-any: {$ref: "#/$defs/any_of"}
      # the day or month is not over when it is entered
      x-not-past: {type: boolean}
      x-title: {$ref: "#/$defs/languages"}
      x-hint: {$ref: "#/$defs/languages"}
      x-labels: {type: object, additionalProperties: {$ref: "#/$defs/languages"}}
      # earlier titles and labels in Chinese, each with the one that has replaced it with the same meaning
      x-reworded: {type: object, maxProperties: 500, propertyNames: {type: string}, additionalProperties: {type: string, minLength: 1}}
      x-not-after: {type: array, minItems: 1, items: {type: string}}
      # other fields that have another answer: the applicant is no contact for an emergency
      x-unlike: {type: array, minItems: 1, maxItems: 5, uniqueItems: true, items: {type: string}}
      # of the number of an identity document: the field that says of which kind it is
      x-document: {type: string}
      x-show-if: {$ref: "#/$defs/one_of"}
      # whether everybody sees it who verifies a result that states it
      x-public: {type: boolean}
      # the document that proves the answer: officers see both side by side
      x-shown-by: {type: string}
      # a department has added it to an imported guide. A question of the form is then required only on pages
      x-added: {type: boolean}
      # of an added question: API clients may omit it even if they answer other added ones
      x-independent: {type: boolean}
      # the payment that the officer enters may not exceed this answer
      x-limits-payment: {type: boolean}
      # the table that has replaced this text: pages no longer ask it, and API clients may send either
      x-replaced-by: {type: string}
      # it asks for the code of the invoice whose number is this question, or this column of the same table
      x-code-of: {type: string}
      # which fact about the applicant is asked here: what is known of it is filled in (docs/editors/answers.md)
      x-known:
        enum:
          - name
          - identity-document
          - id-number
          - phone
          - mail
          - birth-date
          - sex
          - age
          - address
          - registered-address
          - postal-address
          - postal-code
          - here-since
          - employer
          - company-name
          - credit-code
          - company-address
          - representative
          - bank
          - bank-account
          # a question about another person, where it could be taken for one about the applicant
          - somebody-else
    # nothing that people write is without a limit, and nothing that they choose is without a label
    if:
      properties: {type: {const: string}}
    then:
      required: [maxLength]
    dependentRequired:
      enum: [x-labels]
  granted:
    $ref: "#/$defs/field"
    properties:
      # the platform fills it with the next number, such as JZ2026-000017: the year may be left out
      x-number: {type: string, maxLength: 60, pattern: "^[^{}]*([{]year[}][^{}]*)?[{]count(:[1-9])?[}][^{}]*$"}
      # the answer of the form that it may not exceed, as a refund may not exceed the bill
      x-at-most: {type: string}
      # no two results of this kind have the same value, as no two businesses have one credit code
      x-unique: {type: boolean}
      # these are about the applicant and their form
      x-document: false
      x-known: false
      x-show-if: false
      x-show-within: false
      x-show-any: false
      x-shown-by: false
