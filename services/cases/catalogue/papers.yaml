# Papers that items ask for and no item of this catalogue gives. One that is neither here nor an item's result is a
# strange proof: nobody issues it.
#
#   issuer   who gives it, outside this catalogue; without one it is the applicant's own, such as a photograph
#   given_by whom the platform asks for it: a department, or an organisation under an agreement, by its code
#   held     the platform has it or makes it: whoever demands it from the applicant asks for a strange proof
resident-identity-card:
  name: {zh-Hans: 居民身份证, zh-Hant: 居民身份證, en: Resident identity card}
  issuer: {zh-Hans: 公安机关, zh-Hant: 公安機關, en: The police}
  given_by: {department: public-security}
border-document:
  name:
    zh-Hans: 港澳台居民来往通行证、外国人永久居留身份证或者护照
    zh-Hant: 港澳台居民來往通行證、外國人永久居留身份證或者護照
    en: Travel permit of residents from Hong Kong, Macao and Taiwan, Foreign Permanent Resident ID Card or passport
  issuer: {zh-Hans: 出入境管理机构, zh-Hant: 出入境管理機構, en: The exit and entry administration}
household-register:
  name: {zh-Hans: 居民户口簿, zh-Hant: 居民戶口簿, en: Household register}
  issuer: {zh-Hans: 公安机关, zh-Hant: 公安機關, en: The police}
  given_by: {department: public-security}
photograph:
  name: {zh-Hans: 不戴帽子的照片, zh-Hant: 不戴帽子的相片, en: Photo without a hat}
housing-proof:
  name: {zh-Hans: 房屋租赁合同或者房屋产权证明, zh-Hant: 房屋租賃合約或者房屋產權證明, en: Tenancy agreement or title deed}
employment-proof:
  name: {zh-Hans: 劳动合同或者用人单位证明, zh-Hant: 勞動合約或者用人單位證明, en: Work contract or letter from the employer}
study-proof:
  name: {zh-Hans: 学生证或者学校证明, zh-Hant: 學生證或者學校證明, en: Student card or letter from the school}
birth-medical-certificate:
  name: {zh-Hans: 出生医学证明, zh-Hant: 出生醫學證明, en: Medical certificate of birth}
  issuer: {zh-Hans: 接生的医疗机构, zh-Hant: 接生的醫療機構, en: The hospital where the child was born}
  given_by: {organisation: city-hospital}
marriage-certificate:
  name: {zh-Hans: 结婚证, zh-Hant: 結婚證, en: Marriage certificate}
  issuer: {zh-Hans: 婚姻登记机关, zh-Hant: 婚姻登記機關, en: The marriage registry}
  given_by: {department: civil-affairs}
company-licence:
  name: {zh-Hans: 企业营业执照, zh-Hant: 企業營業執照, en: Business licence of a company}
  issuer: {zh-Hans: 市场监督管理部门, zh-Hant: 市場監督管理部門, en: The market regulation office}
  given_by: {department: market-regulation}
premises-documents:
  name: {zh-Hans: 经营场所使用相关文件, zh-Hant: 經營場所使用相關文件, en: Documents that show that you may use the business premises}
insurance-certificate:
  name: {zh-Hans: 医保电子凭证, zh-Hant: 醫保電子憑證, en: Electronic medical insurance certificate}
  issuer: {zh-Hans: 医疗保障部门, zh-Hant: 醫療保障部門, en: The medical insurance office}
social-security-card:
  name: {zh-Hans: 社会保障卡, zh-Hant: 社會保障卡, en: Social security card}
  issuer: {zh-Hans: 人力资源和社会保障部门, zh-Hant: 人力資源和社會保障部門, en: The social security office}
hospital-invoice:
  name: {zh-Hans: 医院收费票据, zh-Hant: 醫院收費票據, en: Hospital invoice}
  issuer: {zh-Hans: 医疗机构, zh-Hant: 醫療機構, en: The hospital}
itemised-bill:
  name: {zh-Hans: 费用清单, zh-Hant: 費用清單, en: Bill that lists all costs}
  issuer: {zh-Hans: 医疗机构, zh-Hant: 醫療機構, en: The hospital}
diagnosis-certificate:
  name: {zh-Hans: 诊断证明, zh-Hant: 診斷證明, en: Doctor's certificate of the diagnosis}
  issuer: {zh-Hans: 医疗机构, zh-Hant: 醫療機構, en: The hospital}
registration-application:
  name: {zh-Hans: 由平台按所填表单生成的登记申请书, zh-Hant: 由平台按所填表單生成的登記申請書, en: Application that the platform makes from the form}
  held: true
