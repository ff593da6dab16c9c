name: {zh-Hans: 有限责任公司登记, en: Register a limited company}
summary:
  zh-Hans: 开一家有限责任公司，或者变更已经登记的内容。股东一位一位地添加，注册资本和出资比例会自动算好。
  en: Found a limited company, or change what is registered. You add the shareholders one by one, and the capital and shares are worked out for you.
keywords: [开公司, 注册公司, 公司注册, 公司变更]
themes: [business, companies]
kind: licence
audience: any
relations: [self, adult]
promised_days: 2
statutory_days: 3
extension_days: 3
extension_rule:
  zh-Hans: 《中华人民共和国市场主体登记管理条例》第十九条
  en: Regulation on the Registration of Market Entities, article 19
fee: 0
legal_basis:
  zh-Hans: 《中华人民共和国公司法》；《中华人民共和国市场主体登记管理条例》
  en: Company Law of the People's Republic of China; Regulations on the Registration of Market Entities
asks:
  公司:
    situation:
      title: {zh-Hans: 您要办什么, en: "What do you want to do?"}
      choices:
        found: {zh-Hans: 设立新公司, en: Found a new company}
        change: {zh-Hans: 变更登记, en: Change a registration}
    company: {title: {zh-Hans: 公司名称, en: Name of the company}, example: 示例食品有限公司}
    credit_code: {title: {zh-Hans: 统一社会信用代码, en: Unified social credit code}, kind: credit-code, known: credit-code, if: {situation: change}}
    representative: {title: {zh-Hans: 法定代表人, en: Legal representative}, example: 王建国}
    county: {title: {zh-Hans: 住所所在区县, en: District or county of its address}, list: regions}
    street: {title: {zh-Hans: 街道和门牌号, en: Street and number}, example: 幸福路5号}
    scope: {title: {zh-Hans: 经营范围, en: Scope of business}, kind: long-text, example: 食品销售}
  股东和出资:
    if: {situation: found}
    holders:
      title: {zh-Hans: 股东, en: Shareholder}
      rows:
        name: {title: {zh-Hans: 姓名或名称, en: Name}, example: 王建国}
        type:
          title: {zh-Hans: 股东类型, en: Type of shareholder}
          choices:
            person: {zh-Hans: 境内个人, en: Person in mainland China}
            firm: {zh-Hans: 境内企业, en: Company in mainland China}
            abroad: {zh-Hans: 境外投资者, en: Investor from elsewhere}
        number: {title: {zh-Hans: 身份证号码, en: Identity card number}, kind: id-number, if: {type: person}}
        code: {title: {zh-Hans: 统一社会信用代码, en: Unified social credit code}, kind: credit-code, if: {type: firm}}
        country: {title: {zh-Hans: 国家（地区）, en: Country or region}, list: countries, if: {type: abroad}}
        amount: {title: {zh-Hans: 认缴出资额, en: Subscribed capital}, kind: amount, unit: {zh-Hans: 万元, en: "× 10,000 yuan"}, min: 0.0001}
        due: {title: {zh-Hans: 缴足日期, en: To be paid in full by}, kind: date}
        share: {title: {zh-Hans: 出资比例, en: Share}, share: [amount, holders.amount]}
    capital: {title: {zh-Hans: 注册资本, en: Registered capital}, sum: [holders.amount]}
  变更内容:
    if: {situation: change}
    changes:
      title: {zh-Hans: 变更事项, en: Change}
      max: 10
      rows:
        matter:
          title: {zh-Hans: 变更什么, en: What changes}
          choices:
            名称: {zh-Hans: 名称, en: Name}
            住所: {zh-Hans: 住所, en: Address}
            法定代表人: {zh-Hans: 法定代表人, en: Legal representative}
            注册资本: {zh-Hans: 注册资本, en: Registered capital}
            经营范围: {zh-Hans: 经营范围, en: Scope of business}
          other: true
        before: {title: {zh-Hans: 原来登记的内容, en: What is registered now}}
        after: {title: {zh-Hans: 变更后的内容, en: What it changes to}}
documents:
  articles: {name: {zh-Hans: 全体股东签署的公司章程, en: "Articles of association, signed by all shareholders"}, if: {situation: found}}
  premises: {name: {zh-Hans: 住所的产权证或者租赁合同, en: Title deed or lease of the premises}, if: {situation: found}}
  holder-id: {name: {zh-Hans: 身份证件或者营业执照, en: Identity document or business licence}, for_each: holders}
  resolution: {name: {zh-Hans: 股东会关于变更的决议, en: Shareholders' resolution on the change}, if: {situation: change}}
result: {name: {zh-Hans: 公司登记通知书, en: Notice of company registration}, fields: [company, situation, representative, county, street, capital]}
translations:
  公司: {en: The company}
  股东和出资: {en: Shareholders and capital}
  变更内容: {en: Changes}
