name: {zh-Hans: 养老保险待遇申领, en: Claiming a pension}
source: >-
  The guides of Changchun (2025) and Guangdong (2021) decide by the time of contributions and the month of retirement. A language
  model suggested the rest.
names:
  - 职工养老保险待遇申领
  - 机关事业单位职工养老保险待遇申领
  - 机关事业单位养老保险待遇申领
  - 城乡居民养老保险待遇申领
  - 城乡居民基本养老保险待遇申领
  - 企业职工基本养老保险正常退休申请
effect: pays
relations: [self, adult, employee]
section: {zh-Hans: 退休信息, en: Your retirement}
asks:
  pension_from: {title: {zh-Hans: 希望从哪个月开始领取, en: From which month you claim it}, kind: month}
  last_employer: {title: {zh-Hans: 退休前工作单位, en: Last employer}, optional: true}
  other_pension:
    title: {zh-Hans: 是否在外地参保或领取养老金, en: "Have you been insured elsewhere?"}
    choices:
      never: {zh-Hans: 都没有, en: Never}
      insured: {zh-Hans: 在外地参过保, en: I have paid contributions elsewhere}
      drawing: {zh-Hans: 正在外地领取养老金, en: I draw a pension elsewhere}
  other_pension_places: {title: {zh-Hans: 在哪些地方, en: In which places}, if: {other_pension: [insured, drawing]}}
  address: {}
result:
  name: {zh-Hans: 养老保险待遇核定通知书, en: Decision on the pension}
  name_is_title: true
  concerns: applicant
  once_per: person
  benefit: pension-claim
  fields: []
  asks:
    months_recognised: {title: {zh-Hans: 累计缴费月数, en: Months of contributions}, kind: number, max: 900, example: 360}
