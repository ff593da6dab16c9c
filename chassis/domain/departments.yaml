# Departments as official lists call them, without the place in front. What is not here gets its name's pinyin as code.
civil-affairs: {zh-Hans: 民政局, zh-Hant: 民政局, en: Civil Affairs Bureau}
market-regulation: {zh-Hans: 市场监督管理局, zh-Hant: 市場監督管理局, en: Market Regulation Bureau, also: [市监局, 市场监管局]}
administrative-approval: {zh-Hans: 行政审批局, zh-Hant: 行政審批局, en: Administrative Approval Bureau}
human-resources: {zh-Hans: 人力资源和社会保障局, zh-Hant: 人力資源和社會保障局, en: Human Resources and Social Security Bureau, also: [人社局]}
transport: {zh-Hans: 交通运输局, zh-Hant: 交通運輸局, en: Transport Bureau}
taxation: {zh-Hans: 税务局, zh-Hant: 稅務局, en: Taxation Bureau}
housing: {zh-Hans: 住房和城乡建设局, zh-Hant: 住房和城鄉建設局, en: Housing and Urban-Rural Development Bureau, also: [住建局]}
natural-resources: {zh-Hans: 自然资源和规划局, zh-Hant: 自然資源和規劃局, en: Natural Resources and Planning Bureau}
public-security: {zh-Hans: 公安局, zh-Hant: 公安局, en: Public Security Bureau, also: [公安分局]}
medical-insurance: {zh-Hans: 医疗保障局, zh-Hant: 醫療保障局, en: Medical Insurance Bureau, also: [医保局]}
culture-tourism: {zh-Hans: 文化广播电视和旅游局, zh-Hant: 文化廣播電視和旅遊局, en: "Culture, Broadcasting and Tourism Bureau", also: [文广旅局]}
education: {zh-Hans: 教育科技和体育局, zh-Hant: 教育科技和體育局, en: "Education, Science and Sports Bureau", also: [教科体局]}
agriculture: {zh-Hans: 农业农村局, zh-Hant: 農業農村局, en: Agriculture and Rural Affairs Bureau}
justice: {zh-Hans: 司法局, zh-Hant: 司法局, en: Justice Bureau}
health: {zh-Hans: 卫生健康局, zh-Hant: 衛生健康局, en: Health Bureau, also: [卫健局]}
forestry: {zh-Hans: 林业局, zh-Hant: 林業局, en: Forestry Bureau}
environment: {zh-Hans: 生态环境局, zh-Hant: 生態環境局, en: Ecology and Environment Bureau}
disabled-persons: {zh-Hans: 残疾人联合会, zh-Hant: 殘疾人聯合會, en: Disabled Persons' Federation, also: [残联]}
water: {zh-Hans: 水务局, zh-Hant: 水務局, en: Water Bureau}
emergency: {zh-Hans: 应急管理局, zh-Hant: 應急管理局, en: Emergency Management Bureau}
government-office: {zh-Hans: 政府办公室, zh-Hant: 政府辦公室, en: Government Office, also: [政府办]}
tobacco: {zh-Hans: 烟草专卖局, zh-Hant: 煙草專賣局, en: Tobacco Monopoly Bureau}
veterans: {zh-Hans: 退役军人事务局, zh-Hant: 退役軍人事務局, en: Veterans Affairs Bureau}
meteorology: {zh-Hans: 气象局, zh-Hant: 氣象局, en: Meteorological Bureau}
finance: {zh-Hans: 财政局, zh-Hant: 財政局, en: Finance Bureau}
party-office: {zh-Hans: 党委办公室, zh-Hant: 黨委辦公室, en: Party Committee Office, also: [委办, 区委办, 县委办, 市委办]}
law-enforcement: {zh-Hans: 综合行政执法局, zh-Hant: 綜合行政執法局, en: Administrative Law Enforcement Bureau, also: [综合执法局]}
development-reform: {zh-Hans: 发展和改革局, zh-Hant: 發展和改革局, en: Development and Reform Bureau, also: [发改局]}
public-resources: {zh-Hans: 公共资源交易管理局, zh-Hant: 公共資源交易管理局, en: Public Resources Trading Bureau, also: [公管办]}
united-front: {zh-Hans: 统一战线工作部, zh-Hant: 統一戰線工作部, en: United Front Work Department, also: [委统战部, 区委统战部, 县委统战部, 市委统战部]}
commerce: {zh-Hans: 商务局, zh-Hant: 商務局, en: Commerce Bureau}
statistics: {zh-Hans: 统计局, zh-Hant: 統計局, en: Statistics Bureau}
economy: {zh-Hans: 经济和信息化局, zh-Hant: 經濟和信息化局, en: Economy and Information Technology Bureau, also: [经信局]}
fire: {zh-Hans: 消防救援大队, zh-Hant: 消防救援大隊, en: Fire and Rescue Brigade, also: [消防大队]}
