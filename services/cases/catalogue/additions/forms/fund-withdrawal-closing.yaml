name: {zh-Hans: 公积金提取（离职、退休、出境定居）, en: Provident fund withdrawal after leaving work}
source: >-
  The materials in Jilin's guide (2025) show the end of the employment and the bank account. A language model suggested the rest.
specific_names: [解除劳动关系提取住房公积金, 正常退休提取住房公积金, 离休、退休提取住房公积金, 出境定居提取住房公积金]
implied: withdrawal_reason
effect: pays
relations: [self, adult]
section: {zh-Hans: 提取信息, en: Your withdrawal}
asks:
  withdrawal_reason:
    title: {zh-Hans: 提取原因, en: Reason for the withdrawal}
    choices:
      left_work: {zh-Hans: 解除或终止劳动关系, en: The job has ended}
      retired: {zh-Hans: 离休、退休, en: Retirement}
      emigrated: {zh-Hans: 出境定居, en: Emigration}
  last_employer: {title: {zh-Hans: 原缴存单位, en: Last employer}, example: 示例机械有限公司}
  work_ended_in: {title: {zh-Hans: 离职或退休年月, en: Last month of the job}, kind: month, not_after: [today]}
record:
  type: provident-fund
  fields: [account, status, employer, balance, paid_until]
  months: 6
  fills: {last_employer: employer}
  balance: balance
result:
  name: {zh-Hans: 住房公积金提取核准通知书, en: Decision on a provident fund withdrawal}
  name_is_title: true
  concerns: applicant
  once_per: period
  benefit: fund-withdrawal-closing
  fields: [withdrawal_reason, last_employer]
  asks:
    fund_account:
      title: {zh-Hans: 公积金账户, en: Provident fund account}
      choices:
        closed: {zh-Hans: 提取后注销, en: Closed after the withdrawal}
        kept: {zh-Hans: 保留, en: Stays open}
