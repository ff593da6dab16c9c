name: {zh-Hans: 临时占用城市道路许可, en: Use part of a road for a time}
summary:
  zh-Hans: 施工、堆放物料或者办活动，需要临时占用人行道或车行道的，请先申请。
  en: Apply before you use a pavement or a carriageway for works, storage or an event.
keywords: [占道施工, 占道许可, 搭围挡]
themes: [transport]
kind: licence
audience: any
relations: [self, adult]
promised_days: 5
statutory_days: 20
guide: {fee: {zh-Hans: 占道费按面积和天数计算，受理后告知金额和缴款码。, en: The fee depends on the area and the number of days. You get a pay code after the acceptance.}}
legal_basis:
  zh-Hans: 《城市道路管理条例》
  en: Regulations on the Administration of Urban Roads
asks:
  用途和时间:
    purposes:
      title: {zh-Hans: 用途, en: Purpose}
      several: true
      other: true
      choices:
        works: {zh-Hans: 施工, en: Works}
        storage: {zh-Hans: 堆放物料, en: Storing materials}
        event: {zh-Hans: 举办活动, en: An event}
    time: {title: {zh-Hans: 占用时间, en: Time of use}, kind: time-period}
    effect: {title: {zh-Hans: 对通行和设施的影响, en: Effect on traffic and facilities}, kind: long-text, optional: true}
  占用范围:
    road: {title: {zh-Hans: 道路和路段, en: Road and section}, example: 幸福路5号至9号}
    places:
      title: {zh-Hans: 占用位置, en: Place}
      max: 10
      rows:
        part:
          title: {zh-Hans: 部位, en: Part of the road}
          choices: {pavement: {zh-Hans: 人行道, en: Pavement}, carriageway: {zh-Hans: 车行道, en: Carriageway}}
        length: {title: {zh-Hans: 长, en: Length}, kind: decimal, unit: {zh-Hans: 米, en: m}, min: 0.1, max: 5000}
        width: {title: {zh-Hans: 宽, en: Width}, kind: decimal, unit: {zh-Hans: 米, en: m}, min: 0.1, max: 100}
        size: {title: {zh-Hans: 面积, en: Area}, product: [length, width], unit: {zh-Hans: 平方米, en: m²}}
    area: {title: {zh-Hans: 总面积, en: Total area}, sum: [places.size]}
documents:
  sketch: {name: {zh-Hans: 现场示意图, en: Sketch of the site}}
  traffic-plan: {name: {zh-Hans: 交通疏导方案, en: Traffic management plan}, for_each: places, if: {part: carriageway}}
  safety-plan: {name: {zh-Hans: 安全防护方案, en: Safety plan}, if: {area: {from: 100}}}
steps:
  - {code: assess, name: {zh-Hans: 核定费用, en: Work out the fee}}
  - code: pay
    name: {zh-Hans: 缴费, en: Pay the fee}
    by: applicant
    files:
      name: {zh-Hans: 缴费凭证, en: Receipt}
      hint:
        zh-Hans: 请按办理部门告知的金额和缴款码缴费，再上传凭证。
        en: Pay with the amount and the pay code that the office has given you. Then upload the receipt.
result:
  name: {zh-Hans: 临时占道许可决定书, en: Permit to use part of a road}
  fields: [full_name, road, purposes, area, time_from, time_to]
  validity: {from: time_from, until: time_to}
  annex: [places.part, places.length, places.width, places.size]
  collection: none
  asks:
    days: {title: {zh-Hans: 计费天数, en: Days charged}, kind: number, min: 1, max: 366}
    rate: {title: {zh-Hans: 每平方米每天的收费标准, en: Rate for a square metre a day}, kind: amount}
    charge: {title: {zh-Hans: 占道费, en: Fee for using the road}, kind: amount, product: [area, days, rate]}
translations:
  用途和时间: {en: Purpose and time}
  占用范围: {en: Where}
