name: {zh-Hans: 临时占用城市道路许可, en: Use part of a road for a time}
summary: 施工、堆放物料或者办活动，需要临时占用人行道或车行道的，请先申请。
keywords: [占道施工, 占道许可, 搭围挡]
themes: [transport]
kind: licence
promised_days: 5
statutory_days: 20
guide: {fee: 占道费按面积和天数计算，金额写在许可决定书上。}
legal_basis: 《城市道路管理条例》
asks:
  用途和时间:
    purposes: {title: 用途, several: true, other: true, choices: {works: 施工, storage: 堆放物料, event: 举办活动}}
    time: {title: 占用时间, kind: time-period}
    effect: {title: 对通行和设施的影响, kind: long-text, optional: true}
  占用范围:
    road: {title: 道路和路段, example: 幸福路5号至9号}
    places:
      title: 占用位置
      max: 10
      rows:
        part: {title: 部位, choices: {pavement: 人行道, carriageway: 车行道}}
        length: {title: 长, kind: decimal, unit: 米, min: 0.1, max: 5000}
        width: {title: 宽, kind: decimal, unit: 米, min: 0.1, max: 100}
        size: {title: 面积, product: [length, width], unit: 平方米}
    area: {title: 总面积, sum: [places.size]}
documents:
  sketch: 现场示意图
  traffic-plan: {name: 交通疏导方案, for_each: places, if: {part: carriageway}}
  safety-plan: {name: 安全防护方案, if: {area: {from: 100}}}
result:
  name: 临时占道许可决定书
  fields: [full_name, road, purposes, area, time_from, time_to]
  asks:
    days: {title: 计费天数, kind: number, min: 1, max: 366}
    rate: {title: 每平方米每天的收费标准, kind: amount}
    charge: {title: 占道费, kind: amount, product: [area, days, rate]}
