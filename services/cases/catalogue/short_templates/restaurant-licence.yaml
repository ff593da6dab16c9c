name: {zh-Hans: 餐饮企业经营许可, en: Food licence for a restaurant company}
summary:
  zh-Hans: 企业开餐馆、饮品店或者食堂，开业前要取得许可。许可证归企业所有。
  en: A company needs this licence before it opens a restaurant, a drinks shop or a canteen. The licence belongs to the company.
kind: licence
audience: organisation
promised_days: 5
statutory_days: 10
fee: 0
legal_basis:
  zh-Hans: 《中华人民共和国食品安全法》
  en: Food Safety Law of the People's Republic of China
applicant: [company_name, credit_code, company_address, representative]
asks:
  经营场所:
    premises: {title: {zh-Hans: 经营场所地址, en: Address of the premises}, max: 200, example: 幸福路8号}
documents:
  layout: {name: {zh-Hans: 经营场所布局图, en: Floor plan of the premises}}
  licence:
    name: {zh-Hans: 营业执照, en: Business licence}
    optional: true
    source: department
    proofs: [company-licence]
    keys: {credit_code: credit_code}
result:
  name: {zh-Hans: 食品经营许可证, en: Food business licence}
  form: certificate
  electronic: true
  valid_months: 60
  fields: [company_name, credit_code, representative, premises]
translations:
  经营场所: {en: The premises}
