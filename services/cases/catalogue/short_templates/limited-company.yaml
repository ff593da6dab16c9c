name: {zh-Hans: 有限责任公司登记, en: Register a limited company}
summary: 开一家有限责任公司，或者变更已经登记的内容。股东一位一位地添加，注册资本和出资比例会自动算好。
keywords: [开公司, 注册公司, 公司注册, 公司变更]
themes: [business, companies]
kind: licence
promised_days: 2
statutory_days: 3
fee: 0
legal_basis: 《中华人民共和国公司法》；《中华人民共和国市场主体登记管理条例》
asks:
  公司:
    situation: {title: 您要办什么, choices: {found: 设立新公司, change: 变更登记}}
    company: {title: 公司名称, example: 示例食品有限公司}
    credit_code: {title: 统一社会信用代码, kind: credit-code, if: {situation: change}}
    representative: {title: 法定代表人, example: 王建国}
    county: {title: 住所所在区县, list: regions}
    street: {title: 街道和门牌号, example: 幸福路5号}
    scope: {title: 经营范围, kind: long-text, example: 食品销售}
  股东和出资:
    if: {situation: found}
    holders:
      title: 股东
      rows:
        name: {title: 姓名或名称, example: 王建国}
        type: {title: 股东类型, choices: {person: 境内个人, firm: 境内企业, abroad: 境外投资者}}
        number: {title: 身份证号码, kind: id-number, if: {type: person}}
        code: {title: 统一社会信用代码, kind: credit-code, if: {type: firm}}
        country: {title: 国家（地区）, list: countries, if: {type: abroad}}
        amount: {title: 认缴出资额, kind: amount, unit: 万元, min: 0.0001}
        due: {title: 缴足日期, kind: date}
        share: {title: 出资比例, share: [amount, holders.amount]}
    capital: {title: 注册资本, sum: [holders.amount]}
  变更内容:
    if: {situation: change}
    changes:
      title: 变更事项
      max: 10
      rows:
        matter: {title: 变更什么, choices: [名称, 住所, 法定代表人, 注册资本, 经营范围], other: true}
        before: 原来登记的内容
        after: 变更后的内容
documents:
  articles: {name: 全体股东签署的公司章程, if: {situation: found}}
  premises: {name: 住所的产权证或者租赁合同, if: {situation: found}}
  holder-id: {name: 身份证件或者营业执照, for_each: holders}
  resolution: {name: 股东会关于变更的决议, if: {situation: change}}
result: {name: 公司登记通知书, fields: [company, situation, representative, county, street, capital]}
