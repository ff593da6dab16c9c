# Papers that items ask for and no item of this catalogue gives. One that is neither here nor an item's result is a
# strange proof: nobody issues it.
#
#   issuer   who gives it, outside this catalogue; without one it is the applicant's own, such as a photograph
#   given_by whom the platform asks for it: a department, or an organisation under an agreement, by its code
#   held     the platform has it or makes it: whoever demands it from the applicant asks for a strange proof
#
# Those with `held_by` are the document types to which materials are linked (docs/editors/document-links.md):
#
#   held_by    person, company or either; `child` if a parent usually hands it in
#   spellings  what guides call it besides its name
#   short_name its name in links, where that differs
#   several    one holder may have many. Only a library that gives lists is asked for it, and the person picks
#   renew_before  for an administrative licence: how long before its end the law wants the application to renew it, in
#              `calendar` days, `working` days or `months`. Name the regulation, and leave it out if it is unknown
#   printed    `false` if only its authority makes it: OneHall then issues the decision, and never the document
#   usually_printed  `false` if a register or a national system makes it: a family then prints it only if the city says so
#   states     what its licence states besides who holds it, as questions of `more_of_applicant` (source/defaults.yaml)
#   record     what of a register's record stands for it, as in a document's `record` (item-schema.yaml)
#
# The facts that an officer needs of a type are in onehall/contracts/records/document_facts.json, which departments
# install with the checker. A type with `several` needs at least one, which tells a holder's documents apart.
#
# New codes begin with `cn-`, so that they cannot collide with the `papers` and results of a city's items.
resident-identity-card:
  name: {zh-Hans: 居民身份证, zh-Hant: 居民身份證, en: Resident identity card}
  issuer: {zh-Hans: 公安机关, zh-Hant: 公安機關, en: The police}
  given_by: {department: public-security}
  held_by: person
  printed: false
  spellings: [身份证, 身份证件, 身份证明, 身份证明文件, 身份证明材料]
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
  held_by: person
  printed: false
  spellings: [户口簿, 户口本, 户口薄]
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
  held_by: child
  several: true
  printed: false
  spellings: [出生证, 出生证明]
marriage-certificate:
  name: {zh-Hans: 结婚证, zh-Hant: 結婚證, en: Marriage certificate}
  issuer: {zh-Hans: 婚姻登记机关, zh-Hant: 婚姻登記機關, en: The marriage registry}
  given_by: {department: civil-affairs}
  held_by: person
  printed: false
  spellings: [结婚证书]
company-licence:
  name: {zh-Hans: 企业营业执照, zh-Hant: 企業營業執照, en: Business licence of a company}
  issuer: {zh-Hans: 市场监督管理部门, zh-Hant: 市場監督管理部門, en: The market regulation office}
  given_by: {department: market-regulation}
  held_by: company
  printed: false
  spellings: [工商营业执照, 工商执照, 法人营业执照]
  short_name: {zh-Hans: 营业执照, zh-Hant: 營業執照, en: Business licence}
premises-documents:
  name: {zh-Hans: 经营场所使用相关文件, zh-Hant: 經營場所使用相關文件, en: Documents that show that you may use the business premises}
insurance-certificate:
  name: {zh-Hans: 医保电子凭证, zh-Hant: 醫保電子憑證, en: Electronic medical insurance certificate}
  issuer: {zh-Hans: 医疗保障部门, zh-Hant: 醫療保障部門, en: The medical insurance office}
  held_by: person
  printed: false
  spellings: [医保码]
social-security-card:
  name: {zh-Hans: 社会保障卡, zh-Hant: 社會保障卡, en: Social security card}
  issuer: {zh-Hans: 人力资源和社会保障部门, zh-Hant: 人力資源和社會保障部門, en: The social security office}
  held_by: person
  printed: false
  spellings: [社保卡]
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
cn-residence-permit:
  name: {zh-Hans: 居住证, zh-Hant: 居住證, en: Residence permit}
  issuer: {zh-Hans: 公安机关, zh-Hant: 公安機關, en: The police}
  held_by: person
  states: [address]
cn-compatriot-residence-permit:
  name: {zh-Hans: 港澳台居民居住证, zh-Hant: 港澳台居民居住證, en: "Residence permit for Hong Kong, Macao and Taiwan residents"}
  issuer: {zh-Hans: 公安机关, zh-Hant: 公安機關, en: The police}
  held_by: person
  printed: false
  spellings: [港澳居民居住证, 台湾居民居住证]
cn-passport:
  name: {zh-Hans: 护照, zh-Hant: 護照, en: Passport}
  issuer: {zh-Hans: 出入境管理机构, zh-Hant: 出入境管理機構, en: The exit and entry administration}
  held_by: person
  printed: false
  spellings: [普通护照, 中国护照, 因私护照]
cn-hong-kong-macao-permit:
  name: {zh-Hans: 往来港澳通行证, zh-Hant: 往來港澳通行證, en: Permit for travel to Hong Kong and Macao}
  issuer: {zh-Hans: 出入境管理机构, zh-Hant: 出入境管理機構, en: The exit and entry administration}
  held_by: person
  printed: false
  spellings: [港澳通行证]
cn-taiwan-permit:
  name: {zh-Hans: 往来台湾通行证, zh-Hant: 往來台灣通行證, en: Permit for travel to Taiwan}
  issuer: {zh-Hans: 出入境管理机构, zh-Hant: 出入境管理機構, en: The exit and entry administration}
  held_by: person
  printed: false
  spellings: [大陆居民往来台湾通行证, 台湾通行证]
cn-home-return-permit:
  name: {zh-Hans: 港澳居民来往内地通行证, zh-Hant: 港澳居民來往內地通行證, en: Mainland travel permit for Hong Kong and Macao residents}
  issuer: {zh-Hans: 出入境管理机构, zh-Hant: 出入境管理機構, en: The exit and entry administration}
  held_by: person
  printed: false
  spellings: [回乡证]
cn-taiwan-resident-permit:
  name: {zh-Hans: 台湾居民来往大陆通行证, zh-Hant: 台灣居民來往大陸通行證, en: Mainland travel permit for Taiwan residents}
  issuer: {zh-Hans: 出入境管理机构, zh-Hant: 出入境管理機構, en: The exit and entry administration}
  held_by: person
  printed: false
  spellings: [台胞证]
cn-permanent-resident-card:
  name: {zh-Hans: 外国人永久居留身份证, zh-Hant: 外國人永久居留身份證, en: Foreign permanent resident ID card}
  issuer: {zh-Hans: 出入境管理机构, zh-Hant: 出入境管理機構, en: The exit and entry administration}
  held_by: person
  printed: false
  spellings: [外国人永久居留证]
cn-driving-licence:
  name: {zh-Hans: 机动车驾驶证, zh-Hant: 機動車駕駛證, en: Driving licence}
  issuer: {zh-Hans: 公安机关, zh-Hant: 公安機關, en: The police}
  held_by: person
  printed: false
  spellings: [驾驶证]
cn-vehicle-licence:
  name: {zh-Hans: 机动车行驶证, zh-Hant: 機動車行駛證, en: Vehicle licence}
  issuer: {zh-Hans: 公安机关, zh-Hant: 公安機關, en: The police}
  held_by: either
  several: true
  printed: false
  spellings: [行驶证, 车辆行驶证]
cn-vehicle-registration:
  name: {zh-Hans: 机动车登记证书, zh-Hant: 機動車登記證書, en: Vehicle registration certificate}
  issuer: {zh-Hans: 公安机关, zh-Hant: 公安機關, en: The police}
  held_by: either
  several: true
  printed: false
  spellings: [车辆登记证书]
cn-divorce-certificate:
  name: {zh-Hans: 离婚证, zh-Hant: 離婚證, en: Divorce certificate}
  issuer: {zh-Hans: 婚姻登记机关, zh-Hant: 婚姻登記機關, en: The marriage registry}
  held_by: person
  several: true
  printed: false
cn-disability-card:
  name: {zh-Hans: 残疾人证, zh-Hant: 殘疾人證, en: Disability card}
  issuer: {zh-Hans: 残疾人联合会, zh-Hant: 殘疾人聯合會, en: The disabled persons' federation}
  held_by: person
  states: [address]
  spellings: [残疾证]
cn-subsistence-allowance-card:
  name: {zh-Hans: 最低生活保障证, zh-Hant: 最低生活保障證, en: Subsistence allowance card}
  issuer: {zh-Hans: 民政部门, zh-Hant: 民政部門, en: The civil affairs office}
  held_by: person
  states: [address]
  spellings: [低保证]
cn-retirement-certificate:
  name: {zh-Hans: 退休证, zh-Hant: 退休證, en: Retirement certificate}
  issuer: {zh-Hans: 人力资源和社会保障部门, zh-Hant: 人力資源和社會保障部門, en: The social security office}
  held_by: person
cn-discharge-certificate:
  name: {zh-Hans: 退役证, zh-Hant: 退役證, en: Military discharge certificate}
  issuer: {zh-Hans: 原服役部队, zh-Hant: 原服役部隊, en: The armed forces}
  held_by: person
  usually_printed: false
  spellings: [退出现役证, 退伍证, 转业证书, 军官转业证书]
cn-employment-card:
  name: {zh-Hans: 就业创业证, zh-Hant: 就業創業證, en: Employment and start-up card}
  issuer: {zh-Hans: 人力资源和社会保障部门, zh-Hant: 人力資源和社會保障部門, en: The social security office}
  held_by: person
  spellings: [就业失业登记证]
cn-work-injury-decision:
  name: {zh-Hans: 认定工伤决定书, zh-Hant: 認定工傷決定書, en: Decision that recognises a work injury}
  issuer: {zh-Hans: 人力资源和社会保障部门, zh-Hant: 人力資源和社會保障部門, en: The social security office}
  held_by: person
  states: [employer]
  several: true
  spellings: [工伤认定决定书, 工伤认定书]
cn-work-capacity-assessment:
  name: {zh-Hans: 劳动能力鉴定结论书, zh-Hant: 勞動能力鑑定結論書, en: Assessment of the capacity to work}
  issuer: {zh-Hans: 劳动能力鉴定委员会, zh-Hant: 勞動能力鑑定委員會, en: The work capacity assessment committee}
  held_by: person
  several: true
  spellings: [劳动能力鉴定结论, 劳动能力鉴定书]
cn-diploma:
  name: {zh-Hans: 学历证书, zh-Hant: 學歷證書, en: Diploma}
  issuer: {zh-Hans: 学校, zh-Hant: 學校, en: The school or university}
  held_by: person
  usually_printed: false
  several: true
  spellings: [毕业证书, 学历证明]
cn-degree-certificate:
  name: {zh-Hans: 学位证书, zh-Hant: 學位證書, en: Degree certificate}
  issuer: {zh-Hans: 学校, zh-Hant: 學校, en: The school or university}
  held_by: person
  usually_printed: false
  several: true
cn-vocational-qualification:
  name: {zh-Hans: 职业资格证书, zh-Hant: 職業資格證書, en: Vocational qualification certificate}
  issuer: {zh-Hans: 人力资源和社会保障部门, zh-Hant: 人力資源和社會保障部門, en: The social security office}
  held_by: person
  several: true
cn-skill-level-certificate:
  name: {zh-Hans: 职业技能等级证书, zh-Hant: 職業技能等級證書, en: Vocational skill level certificate}
  issuer: {zh-Hans: 职业技能评价机构, zh-Hant: 職業技能評價機構, en: The skills assessment body}
  held_by: person
  several: true
  spellings: [技能等级证书]
cn-professional-title:
  name: {zh-Hans: 职称证书, zh-Hant: 職稱證書, en: Certificate of a professional title}
  issuer: {zh-Hans: 人力资源和社会保障部门, zh-Hant: 人力資源和社會保障部門, en: The social security office}
  held_by: person
  several: true
  spellings: [专业技术职务任职资格证书, 专业技术资格证书, 专业技术职务证书]
cn-teacher-qualification:
  name: {zh-Hans: 教师资格证书, zh-Hant: 教師資格證書, en: Teacher's qualification certificate}
  issuer: {zh-Hans: 教育部门, zh-Hant: 教育部門, en: The education office}
  held_by: person
  several: true
cn-physician-qualification:
  name: {zh-Hans: 医师资格证书, zh-Hant: 醫師資格證書, en: Physician's qualification certificate}
  issuer: {zh-Hans: 卫生健康部门, zh-Hant: 衛生健康部門, en: The health office}
  held_by: person
  usually_printed: false
  several: true
cn-physician-licence:
  name: {zh-Hans: 医师执业证书, zh-Hant: 醫師執業證書, en: Physician's practising certificate}
  issuer: {zh-Hans: 卫生健康部门, zh-Hant: 衛生健康部門, en: The health office}
  held_by: person
  states: [employer]
cn-nurse-licence:
  name: {zh-Hans: 护士执业证书, zh-Hant: 護士執業證書, en: Nurse's practising certificate}
  renew_before: {count: 30, unit: calendar} # 护士条例 (2020), article 10
  issuer: {zh-Hans: 卫生健康部门, zh-Hant: 衛生健康部門, en: The health office}
  held_by: person
  states: [employer]
cn-pharmacist-qualification:
  name: {zh-Hans: 执业药师资格证书, zh-Hant: 執業藥師資格證書, en: Pharmacist's qualification certificate}
  issuer: {zh-Hans: 人力资源和社会保障部门, zh-Hant: 人力資源和社會保障部門, en: The social security office}
  held_by: person
  usually_printed: false
  several: true
  spellings: [执业药师职业资格证书]
cn-pharmacist-registration:
  name: {zh-Hans: 执业药师注册证, zh-Hant: 執業藥師註冊證, en: Pharmacist's registration certificate}
  issuer: {zh-Hans: 药品监督管理部门, zh-Hant: 藥品監督管理部門, en: The drug administration}
  held_by: person
  states: [employer]
cn-legal-qualification:
  name: {zh-Hans: 法律职业资格证书, zh-Hant: 法律職業資格證書, en: Legal qualification certificate}
  issuer: {zh-Hans: 司法行政部门, zh-Hant: 司法行政部門, en: The justice office}
  held_by: person
  usually_printed: false
  spellings: [律师资格证书]
cn-lawyer-licence:
  name: {zh-Hans: 律师执业证, zh-Hant: 律師執業證, en: Lawyer's practising certificate}
  issuer: {zh-Hans: 司法行政部门, zh-Hant: 司法行政部門, en: The justice office}
  held_by: person
  states: [employer]
  spellings: [律师执业证书, 律师证]
cn-property-certificate:
  name: {zh-Hans: 不动产权证书, zh-Hant: 不動產權證書, en: Real property certificate}
  issuer: {zh-Hans: 自然资源部门, zh-Hant: 自然資源部門, en: The natural resources office}
  held_by: either
  usually_printed: false
  several: true
  spellings: [房产证, 房屋所有权证, 房屋产权证, 房地产权证, 不动产权属证书, 房屋产权证明, 房产证明]
cn-sea-use-certificate:
  name: {zh-Hans: 海域使用权证书, zh-Hant: 海域使用權證書, en: Certificate of the right to use a sea area}
  issuer: {zh-Hans: 自然资源部门, zh-Hant: 自然資源部門, en: The natural resources office}
  held_by: either
  usually_printed: false
  several: true
cn-public-institution-certificate:
  name: {zh-Hans: 事业单位法人证书, zh-Hant: 事業單位法人證書, en: Certificate of a public institution}
  issuer: {zh-Hans: 登记管理机关, zh-Hant: 登記管理機關, en: The registration authority}
  held_by: company
  states: [company_address, representative]
  usually_printed: false
  spellings: [法人证书, 事业单位登记证书, 事业单位法人登记证书]
cn-association-certificate:
  name: {zh-Hans: 社会团体法人登记证书, zh-Hant: 社會團體法人登記證書, en: Registration certificate of an association}
  issuer: {zh-Hans: 民政部门, zh-Hant: 民政部門, en: The civil affairs office}
  held_by: company
  states: [company_address, representative]
  usually_printed: false
  spellings: [社会团体登记证书]
cn-non-enterprise-certificate:
  name: {zh-Hans: 民办非企业单位登记证书, zh-Hant: 民辦非企業單位登記證書, en: Registration certificate of a private non-enterprise unit}
  issuer: {zh-Hans: 民政部门, zh-Hant: 民政部門, en: The civil affairs office}
  held_by: company
  states: [company_address, representative]
  usually_printed: false
cn-credit-code-certificate:
  name: {zh-Hans: 统一社会信用代码证书, zh-Hant: 統一社會信用代碼證書, en: Unified social credit code certificate}
  issuer: {zh-Hans: 登记管理机关, zh-Hant: 登記管理機關, en: The registration authority}
  held_by: company
  states: [company_address, representative]
  usually_printed: false
cn-food-business-licence:
  name: {zh-Hans: 食品经营许可证, zh-Hant: 食品經營許可證, en: Food business licence}
  issuer: {zh-Hans: 市场监督管理部门, zh-Hant: 市場監督管理部門, en: The market regulation office}
  held_by: either
  states: [company_address, representative]
  several: true
cn-food-production-licence:
  name: {zh-Hans: 食品生产许可证, zh-Hant: 食品生產許可證, en: Food production licence}
  renew_before: {count: 30, unit: working} # 食品生产许可管理办法
  issuer: {zh-Hans: 市场监督管理部门, zh-Hant: 市場監督管理部門, en: The market regulation office}
  held_by: company
  states: [company_address, representative]
  several: true
cn-drug-business-licence:
  name: {zh-Hans: 药品经营许可证, zh-Hant: 藥品經營許可證, en: Drug business licence}
  renew_before: {count: 6, unit: months} # 药品管理法实施条例 (2019), article 17
  issuer: {zh-Hans: 药品监督管理部门, zh-Hant: 藥品監督管理部門, en: The drug administration}
  held_by: company
  states: [company_address, representative]
  several: true
cn-drug-production-licence:
  name: {zh-Hans: 药品生产许可证, zh-Hant: 藥品生產許可證, en: Drug production licence}
  renew_before: {count: 6, unit: months} # 药品管理法实施条例 (2019), article 8
  issuer: {zh-Hans: 药品监督管理部门, zh-Hant: 藥品監督管理部門, en: The drug administration}
  held_by: company
  states: [company_address, representative]
cn-medical-institution-licence:
  name: {zh-Hans: 医疗机构执业许可证, zh-Hant: 醫療機構執業許可證, en: Practising licence of a medical institution}
  issuer: {zh-Hans: 卫生健康部门, zh-Hant: 衛生健康部門, en: The health office}
  held_by: company
  states: [company_address, representative]
  several: true
cn-law-firm-licence:
  name: {zh-Hans: 律师事务所执业许可证, zh-Hant: 律師事務所執業許可證, en: Practising licence of a law firm}
  issuer: {zh-Hans: 司法行政部门, zh-Hant: 司法行政部門, en: The justice office}
  held_by: company
  states: [company_address]
cn-road-transport-licence:
  name: {zh-Hans: 道路运输经营许可证, zh-Hant: 道路運輸經營許可證, en: Road transport business licence}
  spellings: [普通货物道路运输经营许可证, 道路普通货物运输经营许可证, 道路货物运输经营许可证, 道路货运经营许可证, 道路旅客运输经营许可证,
    道路客运经营许可证]
  renew_before: {count: 30, unit: calendar} # 行政许可法, article 50; 道路运输条例 (2023) sets no other
  issuer: {zh-Hans: 交通运输部门, zh-Hant: 交通運輸部門, en: The transport office}
  held_by: either
  states: [company_address]
  several: true
cn-land-planning-permit:
  name: {zh-Hans: 建设用地规划许可证, zh-Hant: 建設用地規劃許可證, en: Planning permit for construction land}
  issuer: {zh-Hans: 自然资源部门, zh-Hant: 自然資源部門, en: The natural resources office}
  held_by: either
  several: true
cn-project-planning-permit:
  name: {zh-Hans: 建设工程规划许可证, zh-Hant: 建設工程規劃許可證, en: Planning permit for a construction project}
  issuer: {zh-Hans: 自然资源部门, zh-Hant: 自然資源部門, en: The natural resources office}
  held_by: either
  several: true
cn-construction-permit:
  name: {zh-Hans: 建筑工程施工许可证, zh-Hant: 建築工程施工許可證, en: Construction permit}
  issuer: {zh-Hans: 住房和城乡建设部门, zh-Hant: 住房和城鄉建設部門, en: The housing and construction office}
  held_by: either
  several: true
cn-work-safety-licence:
  name: {zh-Hans: 安全生产许可证, zh-Hant: 安全生產許可證, en: Work safety licence}
  issuer: {zh-Hans: 应急管理或行业主管部门, zh-Hant: 應急管理或行業主管部門, en: The emergency management office or the industry's regulator}
  held_by: company
  states: [company_address, representative]
  several: true
cn-safety-manager-certificate:
  name: {zh-Hans: 安全生产考核合格证, zh-Hant: 安全生產考核合格證, en: Work safety certificate of a manager}
  issuer: {zh-Hans: 应急管理部门, zh-Hant: 應急管理部門, en: The emergency management office}
  held_by: person
  usually_printed: false
  several: true
  spellings: [安全资格证书, 安全合格证, 安全生产考核合格证书]
cn-special-operations-certificate:
  name: {zh-Hans: 特种作业操作证, zh-Hant: 特種作業操作證, en: Certificate for special operations}
  issuer: {zh-Hans: 应急管理部门, zh-Hant: 應急管理部門, en: The emergency management office}
  held_by: person
  usually_printed: false
  several: true
  spellings: [特种作业人员操作资格证书, 特种作业操作资格证书]
cn-newspaper-licence:
  name: {zh-Hans: 报纸出版许可证, zh-Hant: 報紙出版許可證, en: Newspaper publishing licence}
  issuer: {zh-Hans: 新闻出版部门, zh-Hant: 新聞出版部門, en: The press and publication office}
  held_by: company
  states: [company_address, representative]
  several: true
cn-periodical-licence:
  name: {zh-Hans: 期刊出版许可证, zh-Hant: 期刊出版許可證, en: Periodical publishing licence}
  issuer: {zh-Hans: 新闻出版部门, zh-Hant: 新聞出版部門, en: The press and publication office}
  held_by: company
  states: [company_address, representative]
  several: true
cn-book-publishing-licence:
  name: {zh-Hans: 图书出版许可证, zh-Hant: 圖書出版許可證, en: Book publishing licence}
  issuer: {zh-Hans: 新闻出版部门, zh-Hant: 新聞出版部門, en: The press and publication office}
  held_by: company
  states: [company_address, representative]
cn-publication-trade-licence:
  name: {zh-Hans: 出版物经营许可证, zh-Hant: 出版物經營許可證, en: Licence to trade in publications}
  issuer: {zh-Hans: 新闻出版部门, zh-Hant: 新聞出版部門, en: The press and publication office}
  held_by: either
  states: [company_address]
  several: true
cn-printing-licence:
  name: {zh-Hans: 印刷经营许可证, zh-Hant: 印刷經營許可證, en: Printing business licence}
  issuer: {zh-Hans: 新闻出版部门, zh-Hant: 新聞出版部門, en: The press and publication office}
  held_by: either
  states: [company_address]
  several: true
cn-cosmetics-production-licence:
  name: {zh-Hans: 化妆品生产许可证, zh-Hant: 化妝品生產許可證, en: Cosmetics production licence}
  issuer: {zh-Hans: 药品监督管理部门, zh-Hant: 藥品監督管理部門, en: The drug administration}
  held_by: company
  states: [company_address, representative]
cn-device-production-licence:
  name: {zh-Hans: 医疗器械生产许可证, zh-Hant: 醫療器械生產許可證, en: Medical device production licence}
  issuer: {zh-Hans: 药品监督管理部门, zh-Hant: 藥品監督管理部門, en: The drug administration}
  held_by: company
  states: [company_address, representative]
cn-radiation-safety-licence:
  name: {zh-Hans: 辐射安全许可证, zh-Hant: 輻射安全許可證, en: Radiation safety licence}
  issuer: {zh-Hans: 生态环境部门, zh-Hant: 生態環境部門, en: The environment office}
  held_by: company
  states: [company_address, representative]
cn-road-transport-certificate:
  name: {zh-Hans: 道路运输证, zh-Hant: 道路運輸證, en: Road transport certificate of a vehicle}
  issuer: {zh-Hans: 交通运输部门, zh-Hant: 交通運輸部門, en: The transport office}
  held_by: either
  several: true
  spellings: [车辆营运证]
cn-transport-qualification:
  name: {zh-Hans: 道路运输从业资格证, zh-Hant: 道路運輸從業資格證, en: Qualification for road transport}
  issuer: {zh-Hans: 交通运输部门, zh-Hant: 交通運輸部門, en: The transport office}
  held_by: person
  usually_printed: false
  several: true
  spellings: [道路运输从业人员从业资格证]
cn-construction-qualification:
  name: {zh-Hans: 工程建设企业资质证书, zh-Hant: 工程建設企業資質證書, en: Qualification certificate of a construction firm}
  issuer: {zh-Hans: 住房和城乡建设部门, zh-Hant: 住房和城鄉建設部門, en: The housing and construction office}
  held_by: company
  states: [company_address, representative]
  several: true
  spellings: [建筑业企业资质证书, 工程设计资质证书, 工程勘察资质证书, 工程监理资质证书]
cn-record-provident-fund:
  name: {zh-Hans: 住房公积金缴存记录, zh-Hant: 住房公積金繳存記錄, en: Housing fund record}
  issuer: {zh-Hans: 住房公积金管理中心, zh-Hant: 住房公積金管理中心, en: The housing fund centre}
  held_by: person
  spellings: [住房公积金缴存证明, 公积金缴存证明, 公积金缴存记录, 住房公积金缴存明细, 公积金缴存明细]
  record: {type: provident-fund, fields: [account, status, employer, balance, paid_until], months: 12}
cn-record-social-insurance:
  name: {zh-Hans: 社保参保缴费记录, zh-Hant: 社保參保繳費記錄, en: Social insurance record}
  issuer: {zh-Hans: 社会保险经办机构, zh-Hant: 社會保險經辦機構, en: The social insurance office}
  held_by: person
  spellings: [社会保险参保证明, 社会保险参保缴费证明, 社会保险缴费证明, 社会保险缴费记录, 社会保险缴纳证明, 社保参保证明, 社保缴费证明, 社保缴费记录, 社保缴纳证明, 社保证明]
  record: {type: social-insurance, fields: [status, employer, insured_since], months: 24}
cn-record-medical-insurance:
  name: {zh-Hans: 医保参保记录, zh-Hant: 醫保參保記錄, en: Medical insurance record}
  issuer: {zh-Hans: 医疗保障部门, zh-Hant: 醫療保障部門, en: The medical insurance office}
  held_by: person
  spellings: [基本医疗保险参保证明, 医疗保险参保证明, 医保参保证明]
  record: {type: medical-insurance, fields: [personal_number]}
cn-mining-licence:
  name: {zh-Hans: 采矿许可证, zh-Hant: 採礦許可證, en: Mining licence}
  renew_before: {count: 30, unit: calendar} # 矿产资源开采登记管理办法 (2014), article 7
  issuer: {zh-Hans: 自然资源部门, zh-Hant: 自然資源部門, en: The natural resources office}
  held_by: either
  states: [company_address]
  usually_printed: false
  several: true
