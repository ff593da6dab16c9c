# What a copy of a shipped item has in place of what is true only in the demo's city (`onehall catalogue copy`).
#
#   patch   a JSON Merge Patch (RFC 7386) for the item: `null` removes a part
#   check   what the city should compare with its own rules, besides the legal basis, the limits and the fee
#
# Department, authority, region, official code and the halls that take applications never come from the shipped item.
birth:
  patch:
    form: &without-police {properties: {applicant_id_number: {x-hint: null}}}
    example: &birth {birth_certificate_number: Z000000001, household_address: 示例市示例区幸福路8号}
birth-registration:
  patch: {form: *without-police, example: *birth}
elderly-card:
  patch:
    legal_basis:
      zh-Hans: 《中华人民共和国老年人权益保障法》第五十三条
      zh-Hant: 《中華人民共和國老年人權益保障法》第五十三條
      en: Law of the People's Republic of China on the Protection of the Rights and Interests of the Elderly, article 53
    example: {telephone: "13800000000", address: 示例市示例区幸福路5号, postal_code: "100000"}
  check: the age of 60 and the concessions that the summary names; add your province's regulation to the legal basis
medical-reimbursement:
  patch:
    example: {hospital: 示例市人民医院, bank: 中国农业银行示例支行}
  check: until when people can apply (in the questions)
newborn-insurance:
  patch:
    example: {birth_certificate_number: Z000000001}
  check: this year's premium, and the 90 days within which a child is insured from birth
newborn-social-card: {}
residence-permit:
  patch:
    example:
      registered_address: 样例市样例区人民路1号
      current_address: 示例市示例区幸福路2号3栋1单元501
      employer_or_school: 示例食品有限公司
  check: the half year of residence, and whether a declaration may replace the proof
sole-trader:
  patch:
    result: {granted: {properties: {credit_code: {examples: [92100000MA0000000A]}}}}
    example: {trade_name: 示例区老街面馆, premises_address: 示例市示例区老街12号}
  check: whether a declaration may replace the documents on the premises
