name: {zh-Hans: 遗属待遇申领, en: Benefits after a death}
source: >-
  Guangdong's guide (2021) pays survivors after a death that work has not caused. It does not show its form. A language model
  suggested the rest.
names: [遗属待遇申领, 企业职工养老保险死亡待遇申领, 丧葬补助金和抚恤金申领, 领取失业保险金期间丧葬补助金和抚恤金申领]
effect: pays
relations: [deceased]
section: {zh-Hans: 逝者情况, en: The person who has died}
asks:
  died_on: {title: {zh-Hans: 死亡日期, en: Day of death}, kind: date, not_after: [today]}
  death_cause:
    title: {zh-Hans: 死亡原因, en: Cause of death}
    choices:
      not_work: {zh-Hans: 因病或非因工, en: "Illness, or another cause outside work"}
      work: {zh-Hans: 因工, en: Work}
  kinship:
    title: {zh-Hans: 您是逝者的, en: You are their}
    other: true
    choices:
      spouse: {zh-Hans: 配偶, en: Spouse}
      child: {zh-Hans: 子女, en: Child}
      parent: {zh-Hans: 父母, en: Parent}
result:
  name: {zh-Hans: 遗属待遇核定通知书, en: Decision on benefits after a death}
  name_is_title: true
  concerns: other
  once_per: death
  benefit: survivor-benefit
  fields: [died_on, kinship]
  labels:
    died_on: {zh-Hans: 逝者死亡日期, en: The deceased died on}
    kinship: {zh-Hans: 申领人是逝者的, en: Claimant's relationship}
  asks:
    # Amounts of the form's own would replace the standard payment, and its checks.
    made_up_of:
      title: {zh-Hans: 待遇构成, en: Made up of}
      hint: {zh-Hans: 丧葬补助金和抚恤金各多少, en: The amounts for the funeral and for the survivors.}
      optional: true
