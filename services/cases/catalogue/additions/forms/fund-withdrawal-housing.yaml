name: {zh-Hans: 公积金提取（购房、还贷、租房）, en: Provident fund withdrawal for a home}
source: >-
  The materials in Jilin's guides (2025) show the home, the contract, the marriage and the bank account. A language model suggested
  the rest.
specific_names:
  - 购买自住住房提取住房公积金
  - 非本地公积金偿还贷款本息的提取
  - 本地公积金偿还贷款本息的提取
  - 偿还商业银行住房贷款提取住房公积金
  - 偿还购房贷款本息提取住房公积金
  - 租房提取住房公积金
implied: withdrawal_reason
effect: pays
relations: [self, adult]
section: {zh-Hans: 提取信息, en: Your withdrawal}
asks:
  withdrawal_reason:
    title: {zh-Hans: 提取原因, en: Reason for the withdrawal}
    choices:
      purchase: {zh-Hans: 购买自住住房, en: Buying a home}
      loan: {zh-Hans: 偿还住房贷款, en: Repaying a home loan}
      rent: {zh-Hans: 支付房租, en: Paying rent}
  home_address: {title: {zh-Hans: 房屋地址, en: Address of the home}, min: 4, max: 200, example: 幸福路5号}
  home_holder:
    title: {zh-Hans: 合同在谁名下, en: "In whose name is the contract?"}
    choices:
      own: {zh-Hans: 本人（含共有）, en: "Mine, alone or with others"}
      spouse: {zh-Hans: 配偶, en: My spouse's}
  spouse_name: {title: {zh-Hans: 配偶姓名, en: Spouse's name}, known: somebody-else, if: {home_holder: spouse}}
  contract_number: {title: {zh-Hans: 合同编号, en: Number of the contract}, max: 60, optional: true}
  amount_wished: {title: {zh-Hans: 申请提取金额, en: Amount applied for}, kind: amount, min: 0.01, example: 50000, schema: {x-limits-payment: true}}
record: {type: provident-fund, fields: [account, status, employer, balance, paid_until], months: 6, balance: balance}
result:
  name: {zh-Hans: 住房公积金提取核准通知书, en: Decision on a provident fund withdrawal}
  name_is_title: true
  concerns: applicant
  once_per: period
  benefit: fund-withdrawal-housing
  fields: [withdrawal_reason, home_address]
