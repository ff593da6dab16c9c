# Headings and words of official lists, separated by blanks. Script, case, underscores and marks do not matter.
# If a table has several headings of one column, the first one here is read, so add new ones at the end.
columns:
  item_code: 事项编码 实施编码 事项代码 实施清单编码 事项实施编码 实施事项编码 task_code 地方实施编码 local_task_code 权力编码 职权编码 事项编号 指南编码
  name: 事项名称 实施事项名称 task_name item_name 实施清单名称 政务服务事项名称 政务服务事项 服务事项名称 服务事项 服务名称 办事指南名称 指南名称
    办理事项 办事事项 权力事项名称 权力名称 职权名称 审批事项名称 审批事项 业务名称 事项 项目名称
  department: 实施主体 实施主体名称 实施部门 部门名称 dept_name org_name 实施机关 实施机构 实施单位 办理部门 办理机构 办理单位 受理部门 受理机构
    审批部门 承办部门 承办单位 承办机构 责任部门 责任单位 所属部门 行使主体 主管部门 县级主管部门 市级主管部门 省级主管部门 部门 单位名称
  region: 行政区划代码 区划代码 行政区划编码 区划编码 地区编码 地区代码 区域编码 area_code region_code xzqhdm 行政区划 行政区划名称 区划名称 区划
    所属区划 所属地区 所属区域 所属区县 地区 地区名称 区域 区县 区县名称 县区 县市区 县(市、区) area_name region_name 所属县区 所属县市区
    所在区划 所在地区 所在区县 所在县区 所属辖区 办理地区 行政区域
  parent_region: 上级区划名称 上级区划 上级行政区划 所属地市 地市 城市 省份
  main_item: 主项名称 主项 主事项名称 主事项 事项主项 大项名称 父项名称 目录名称 基本目录名称
  variant: 业务办理项名称 业务办理项 办理项名称 办理项 子项名称 子项 子事项名称 小项名称
  variant_code: 业务办理项编码 办理项编码 task_handle_item ywcode
  kind: 事项类型 事项类别 权力类型 task_type 权力类别 职权类型 职权类别 权力事项类型 事项性质
  state: 事项状态 task_state
  operation: 同步类型 cd_operation
  version: 事项版本 版本号 task_version
  audience: 服务对象 办理对象 办事对象 申请对象 申报对象 适用对象 面向对象 申请主体 server_type serve_type
  is_online: 是否网办 是否可网办 是否支持网办 是否网上办理 是否支持网上办理 是否可网上办理 能否网办
  external_url: 在线办理跳转地址 link_addr 在线申报地址
  channels: 办理形式 办理方式 办理渠道 handle_type
  online_depth: 网办深度 网上办理深度 网办等级 online_handle_depth
  visits: 到办事现场次数 到现场次数 到窗口次数 跑动次数 跑腿次数 现场办理次数 最多跑动次数 limit_scene_num
  cross_region: 通办范围 handle_area
  agents: 是否可代办 是否允许代办 是否支持代办 可否代办
  promised_days: 承诺办结时限 承诺时限 承诺期限 承诺办理时限 承诺办结期限 承诺办结时间 承诺时间 承诺天数 承诺审批时限 promise_day 办理时限 办结时限 办理期限
  promised_unit: 承诺办结时限单位 承诺时限单位 承诺期限单位 承诺办结时限类型 承诺时限类型 promise_type promise_day_type
  promised_note: 承诺办结时限说明 承诺时限说明 承诺期限说明 时限说明 promise_explain promise_day_explain
  statutory_days: 法定办结时限 法定时限 法定期限 法定办理时限 法定办结期限 法定办结时间 法定时间 法定天数 法定审批时限 anticipate_day
  statutory_unit: 法定办结时限单位 法定时限单位 法定期限单位 法定办结时限类型 法定时限类型 anticipate_type anticipate_day_type
  statutory_note: 法定办结时限说明 法定时限说明 法定期限说明 anticipate_explain anticipate_day_explain
  day_unit: 时限单位 办结时限单位 期限单位 时限类型 unit
  conditions: 受理条件 申请条件 办理条件 申报条件 申办条件 许可条件 审批条件 accept_condition accept_name
  legal_basis: 设定依据 法律依据 法定依据 设立依据 办理依据 实施依据 政策依据 法律法规依据 by_law
  is_fee: 是否收费 收费情况 收费
  fee: 收费标准 收费金额 收费标准及依据 收费依据及标准 办理费用 费用 fee_stand
  fee_name: 收费项目名称 收费项目
  result: 审批结果名称 结果名称 办理结果名称 办理结果 审批结果 许可证件名称 result_name
  place: 办理地点 办理地址 受理地点 受理地址 办事地点 窗口地址 办公地址 办公地点 办理窗口 地址 transact_addr
  hours: 办理时间 办公时间 工作时间 受理时间 服务时间 窗口时间 transact_time
  phone: 咨询方式 咨询电话 联系电话 联系方式 办公电话 咨询途径 电话 link_way link_tel
  complaints: 监督投诉方式 监督投诉电话 投诉电话 监督电话 投诉方式 监督方式 监督投诉 投诉渠道 supervise_way supervise_tel
  keywords: 日常用语 关键词 关键字 俗称 别名 事项别名 通俗名称
  themes: 主题分类 主题 服务主题 个人主题 个人主题分类 自然人主题分类 面向自然人事项主题分类 user_topic_type
  material: 材料名称 申请材料名称 关联材料名称 申报材料名称 申请材料 申报材料 办理材料 所需材料 提交材料 申办材料 材料清单 申请材料清单 材料目录 材料
    material_name materials 需提交的材料 需提交材料 需提供的材料 需提供材料 应提交的材料 应提交材料 需提交的资料 需提交资料 需提供的资料
    需提供资料 所需资料 申请资料 申报资料 办理资料 提交资料 资料名称 资料清单
  necessity: 材料必要性 必要性 is_need
  is_required: 是否必需 是否必须 是否必要 是否必交 是否必备 是否必填 是否必须提交 材料是否必要
  may_follow: 是否容缺 是否可容缺 可否容缺 是否容缺后补
  original: 材料类型 原件/复印件 material_type material_form
  material_hint: 填报须知 材料说明 材料要求 填写说明 fill_explain fill_explian
  situation: 情形 情形名称 情形简称 办理情形 适用情形 申请情形 condition_name
  needed_if: 非必要时办理情形 handle_case
  question: 问题 常见问题 问题名称 问题标题
  answer: 答案 解答 回答 问题答案 问题解答 常见问题解答
  order: 排序 排序号 order_num
  row_guid: 记录唯一标识 唯一标识
  task_guid: 事项唯一标识 事项记录唯一标识 事项标识 事项ID item_id task_id
  condition_guid: 情形唯一标识
  material_guid: 材料唯一标识
words:
  kind:
    licence: 行政许可 许可 行政审批 01 1
    benefit: 行政给付 给付 05 5
    confirmation: 行政确认 确认 07 7
    award: 行政奖励 奖励 08 8
    ruling: 行政裁决 裁决 09 9
    other: 其他行政权力 其它行政权力 其他权力 其他职权 其他行政职权 其他 其它 行政备案 备案 行政征收 征收 行政征用 行政调解 审核转报 04 4 10
    public-service: 公共服务 便民服务 服务 20 21
    enforcement: 行政执法 行政处罚 行政强制 行政检查 行政监督检查 处罚 强制 检查 02 2 03 3 06 6
  state:
    active: 在用 正常 有效 启用 已发布 发布 1
    inactive: 停用 暂停 挂起 取消 已取消 废止 下线 无效 2 3
  operation:
    active: 在用 新增 修改 更新 I U
    inactive: 停用 删除 D
  audience:
    individual: 自然人 个人 公民 居民 1
    organisation: 法人 企业法人 事业法人 社会组织法人 非法人企业 行政机关 其他组织 企业 单位 事业单位 社会组织 社会团体 非法人组织 机关 组织 营利法人
      非营利法人 特别法人 个体工商户 2 3 4 5 6 7 9
    any: 不限 全部 均可
  is_online:
    "yes": 是 可网办 支持 可以 √ Y true 1
    "no": 否 不可网办 不支持 不可以 × N false 0
  agents:
    "yes": 是 可代办 支持 允许 可以 √ Y true 1
    "no": 否 不可代办 不支持 不允许 不可以 × N false 0
  channels:
    counter: 窗口办理 窗口 现场办理 现场 线下办理 线下 大厅办理 窗口申请 1
    online: 网上办理 网上 线上办理 线上 在线办理 网上申请 网上申报 网办 移动端办理 掌上办理 自助终端办理 自助办理 2
    post: 快递申请 快递办理 邮寄办理 邮寄申请 邮寄 快递 3
  # bare numbers are four levels in some systems and seven in others, so only words are read
  online_depth:
    counter: 信息发布 互联网咨询 网上咨询 一级 I级 1级
    visit: 材料预审 网上预审 互联网预审 互联网收件 互联网受理 材料核验 原件核验 二级 II级 2级 三级 III级 3级
    online: 全程网办 全流程网办 全程网上办理 互联网办理 互联网办理结果信息反馈 互联网电子证照反馈 四级 IV级 4级
  # systems also number these differently
  cross_region:
    none: 不通办 不支持通办 不可通办 否 全县 全镇 全乡 跨村 跨镇 本级
    city: 全市 全市通办 市内通办 同城通办 跨县
    province: 全省 全省通办 省内通办 跨市
    nation: 全国 全国通办 跨省通办 跨省
  day_unit:
    working: 工作日 个工作日 工作天 working_days 1
    calendar: 自然日 个自然日 日历日 日历天 自然天 calendar_days 2
    days: 天 日
    at-once: 当场 即办 即时 即办件 当场办结 即时办结 即时办理 当场办理 现场办结 立即办结 当日办结 立等可取
  is_fee:
    charged: 收费 是 有 Y yes true 1
    free: 不收费 否 免费 无需收费 无需缴费 不收取费用 不涉及收费 本事项不收费 N no false 0
  necessity:
    required: 必要 必需 必须 必备 必交 必填 必选 是 1
    optional: 非必要 非必需 非必须 非必备 非必交 不必要 可选 选填 选交 否 2 0
    may-follow: 容缺后补 容缺候补 容缺 可容缺 容缺受理 可容缺后补 3
  is_required:
    required: 必要 是 必需 必须 必备 √ Y yes true 1
    optional: 非必要 否 非必需 非必须 可选 × N no false 0
    may-follow: 容缺后补 容缺 可容缺
  may_follow:
    "yes": 是 可容缺 容缺 可 √ Y true 1
    "no": 否 不可容缺 × N false 0
  themes:
    child: 生育收养 生小孩 生育 儿童青少年 005 5
    registration: 户籍办理 证件办理 出境入境 出入境 户籍 外国人 港澳台侨 010 10 090 90 105
    education: 教育科研 教育 020 20
    school-start: 升学 上学 入学 义务教育
    work: 就业创业 职业资格 就业 人才 030 30 050 50
    work-life: 找工作 工作 失业 高校毕业生
    business: 创业 开办企业
    companies: 设立变更 准营准办 抵押质押 纳税缴费 纳税 行政缴费 知识产权 035 35 040 40 045 45 055 55 125
    marriage: 婚姻登记 结婚 婚姻 060 60
    family: 家庭 妇女
    benefits: 社会保障 优待抚恤 社会保险 社保 社会救助 残疾人 入伍服役 025 25 065 65 085 85
    land: 规划建设 环保绿化 涉农补贴 农民 070 70 130
    housing: 住房保障 公用事业 住房 买房子 购房 075 75 140
    moving: 迁居
    transport: 交通出行 交通 095 95
    leisure: 文化体育 旅游观光 100 135
    law: 司法公证 消费维权 公共安全 城市综合执法 110 115 120
    health: 医疗卫生 医疗 医保 145
    illness: 看病 就医
    old-age: 离职退休 退休 养老 养老服务 老年人 150
    death: 死亡殡葬 殡葬 后事 155
    others: 其他 民族宗教 地方特色 地方特色分类 015 15 998 999
