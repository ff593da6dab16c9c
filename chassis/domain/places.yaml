# The halls and offices of the demo. Platforms whose stored directory is null and that have no file of their own show
# them, too, so do not change them. ONEHALL_PLACES_FILE has the same form. Regions are codes of GB/T 2260. `address`,
# `phone` and `hours` may be left out. Citizens read them when they collect a result or have a question.
halls:
  civic-centre:
    region: "511602"
    name: {zh-Hans: 市民中心政务大厅, zh-Hant: 市民中心政務大廳, en: Civic Centre hall}
    address: {zh-Hans: 广安市广安区思源大道1号, zh-Hant: 廣安市廣安區思源大道1號, en: "1 Siyuan Avenue, Guang'an District"}
    phone: "0826-5550100"
    hours: &daily
      zh-Hans: 周一至周五 9:00–12:00、13:00–17:00
      zh-Hant: 週一至週五 9:00–12:00、13:00–17:00
      en: Monday to Friday, 9:00–12:00 and 13:00–17:00
  chengdu-centre:
    region: "510104"
    name: {zh-Hans: 成都市锦江区政务大厅, zh-Hant: 成都市錦江區政務大廳, en: Chengdu Jinjiang hall}
    address: {zh-Hans: 成都市锦江区锦东路8号, zh-Hant: 成都市錦江區錦東路8號, en: "8 Jindong Road, Jinjiang District, Chengdu"}
    phone: "028-55500100"
    hours: *daily
  chongqing-centre:
    region: "500103"
    name: {zh-Hans: 重庆市渝中区政务大厅, zh-Hant: 重慶市渝中區政務大廳, en: Chongqing Yuzhong hall}
    address: {zh-Hans: 重庆市渝中区和平路6号, zh-Hant: 重慶市渝中區和平路6號, en: "6 Heping Road, Yuzhong District, Chongqing"}
    phone: "023-55500100"
    hours: *daily
# which departments are competent in which region. A case can be transferred to them, except to those that only issue
# results (`only_issues`), because others work on their cases here. Results bear the `name`. `code` is the unified social
# credit code, and `seal` is the name of the electronic seal at the seal service. The codes of the demo are made up
offices:
  - department: civil-affairs
    region: "511602"
    name: {zh-Hans: 广安市广安区民政局, zh-Hant: 廣安市廣安區民政局, en: "Civil Affairs Bureau of Guang'an District"}
    code: 11511602MB00000012
    seal: civil-affairs-511602
    reviewer: &government {zh-Hans: 广安市广安区人民政府, zh-Hant: 廣安市廣安區人民政府, en: "the People's Government of Guang'an District"}
    reviewer_address: &review-desk {zh-Hans: 广安市广安区示例路1号, zh-Hant: 廣安市廣安區示例路1號, en: "1 Example Road, Guang'an District"}
    reviewer_url: https://review.example.org/
    phone: "0826-5550110"
    hours: *daily
  - department: market-regulation
    region: "511602"
    name:
      zh-Hans: 广安市广安区市场监督管理局
      zh-Hant: 廣安市廣安區市場監督管理局
      en: "Market Regulation Bureau of Guang'an District"
    code: 11511602MB00000025
    seal: market-regulation-511602
    reviewer: *government
    reviewer_address: *review-desk
    reviewer_url: https://review.example.org/
    phone: "0826-5550120"
    hours: *daily
  - department: public-security
    region: "511602"
    only_issues: true
    name:
      zh-Hans: 四川省广安市公安局广安区分局
      zh-Hant: 四川省廣安市公安局廣安區分局
      en: "Guang'an Public Security Bureau, Guang'an District Branch"
    code: 11511602MB00000038
    seal: public-security-511602
    reviewer: *government
    reviewer_address: *review-desk
    reviewer_url: https://review.example.org/
  - department: medical-insurance
    region: "511602"
    only_issues: true
    name:
      zh-Hans: 广安市广安区医疗保障局
      zh-Hant: 廣安市廣安區醫療保障局
      en: "Medical Insurance Bureau of Guang'an District"
    code: 11511602MB0000004B
    seal: medical-insurance-511602
    reviewer: *government
    reviewer_address: *review-desk
    reviewer_url: https://review.example.org/
  - {department: civil-affairs, region: "511603"}
  - {department: market-regulation, region: "511603"}
  - {department: civil-affairs, region: "510104"}
# services that others offer, with the phone and hours for this place; `elsewhere.yaml` has everything else about them
elsewhere:
  identity-card: {phone: "0826-5550130", hours: *daily}
  household-register: {phone: "0826-5550130", hours: *daily}
  school: {phone: "0826-5550140", hours: *daily}
  social-card: {hours: *daily}
  marriage: {phone: "0826-5550110", hours: *daily}
# names of regions in our languages. For other regions we show the name in the list of codes
regions:
  "511600": {zh-Hans: 四川省广安市, zh-Hant: 四川省廣安市, en: "Guang'an, Sichuan"}
  "511602": {zh-Hans: 四川省广安市广安区, zh-Hant: 四川省廣安市廣安區, en: "Guang'an District, Sichuan"}
  "511603": {zh-Hans: 四川省广安市前锋区, zh-Hant: 四川省廣安市前鋒區, en: "Qianfeng District, Sichuan"}
  "510104": {zh-Hans: 四川省成都市锦江区, zh-Hant: 四川省成都市錦江區, en: "Jinjiang District, Chengdu, Sichuan"}
  "500103": {zh-Hans: 重庆市渝中区, zh-Hant: 重慶市渝中區, en: "Yuzhong District, Chongqing"}
