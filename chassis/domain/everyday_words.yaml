# Everyday words in what people say, in simplified and traditional characters and in English.

# What means the same as a reason that people can tick (`services/rating/encounters/score_reasons.py`)
reasons:
  long-wait: [等太久, 等很久, 等了很久, 等了半天, 等了一上午, 等了一下午, 等了一天, 等好久, 等了好久, 久等, 干等, 乾等, 等候时间, 等候時間, 等待时间, 等待時間, 排队, 排隊, 排长队, 排長隊, 排了, 叫号, 叫號, 取号, 取號,
    队伍太长, 隊伍太長, 人太多, waited, waiting, long wait, long queue, queue, queued, queuing, stood in line]
  unfriendly: [态度, 態度, 态度好差, 態度好差, 态度好一点, 態度好一點, 态度好点, 態度好點, 态度好些, 態度好些, 不耐烦, 不耐煩, 很凶, 很兇, 太凶, 太兇, 好凶, 冷漠, 冷冰冰, 爱理不理, 愛理不理, 爱答不理, 愛答不理, 不理人, 没礼貌, 沒禮貌, 不礼貌, 不禮貌, 甩脸, 甩臉, 脸色, 臉色, 黑脸, 黑臉, 吼,
    骂人, 罵人, 白眼, 看手机, 看手機, 玩手机, 玩手機, rude, unfriendly, impolite, shouted, ignored me, impatient]
  unclear-answers: [说不清, 說不清, 讲不清, 講不清, 没说清, 沒說清, 没讲清, 沒講清, 说不清楚, 說不清楚, 没说清楚, 沒說清楚, 没讲清楚, 沒講清楚, 说法不一, 說法不一, 一问三不知, 一問三不知, 答非所问, 答非所問, 解释不清,
    解釋不清, 含糊, unclear answer, unclear answers, could not explain, contradicted]
  unneeded-papers: [材料太多, 要的材料, 重复提交, 重複提交, 重复交, 重複交, 又要材料, 补材料, 補材料, 复印件, 複印件, 复印, 複印, 打印件, 证明材料, 證明材料, 开证明, 開證明, 奇葩证明, 奇葩證明, too many
    documents, photocopy, photocopies, copies, paperwork, same document]
  sent-elsewhere: [踢皮球, 推来推去, 推來推去, 互相推, 推诿, 推諉, 推给, 推給, 跑了几趟, 跑了幾趟, 跑了三趟, 跑了好几趟, 跑了好幾趟, 跑好几趟, 跑好幾趟, 多跑, 白跑, 来回跑, 來回跑, 跑断腿, 跑斷腿, 跑腿, 让我去别,
    讓我去別, sent elsewhere, sent away, back and forth, came back twice, wrong office]
  hard-to-find: [找不到入口, 找不到在哪, 找不到页面, 找不到頁面, 不好找, 难找, 難找, 找了半天, 藏得, hard to find, could not find, cannot find]
  hard-to-understand: [看不懂, 看不明白, 听不懂, 聽不懂, 难懂, 難懂, 太复杂, 太複雜, 不明白, hard to understand, confusing, complicated, do not understand]
  too-many-questions: [填太多, 要填的太多, 填的东西太多, 填的東西太多, 重复填, 重複填, 填写太多, 填寫太多, 填表太, too many questions, too many fields]
  page-failed: [打不开, 打不開, 卡死, 闪退, 閃退, 死机, 死機, 登不上, 登录不了, 登錄不了, 登录不上, 登錄不上, 提交不了, 提交不上, 上传不了, 上傳不了, 上传失败, 上傳失敗, 传不上, 傳不上, 报错, 報錯, 系统崩, 系統崩,
    系统故障, 系統故障, 收不到验证码, 收不到驗證碼, 加载不出, 加載不出, crashed, crashes, error message, does not load, did not load, could not log in, cannot log in,
    could not upload, page failed]
  too-slow: [太慢, 好慢, 很慢, 拖拉, 拖了, 拖延, 迟迟, 遲遲, 办了一个月, 辦了一個月, 几个月了, 幾個月了, 还没办, 還沒辦, 还没批, 還沒批, 还没下来, 還沒下來, 效率低, 效率太低, 没效率, 沒效率, too slow, slow,
    takes forever, took weeks, took months, delay, delayed]
  no-news: [没消息, 沒消息, 没有消息, 沒有消息, 没回音, 沒回音, 没有回音, 沒有迴音, 没人通知, 沒人通知, 没通知, 沒通知, 没有通知, 沒有通知, 没人联系, 沒人聯繫, 没人回复, 沒人回覆, 没回复, 沒回復, 没有回复, 沒有回覆,
    石沉大海, 查不到进度, 查不到進度, no news, no reply, no answer, nobody told me, never heard back, no notification]
  decision-not-explained: [不说原因, 不說原因, 没说原因, 沒說原因, 不给理由, 不給理由, 没给理由, 沒給理由, 没有理由, 沒有理由, 凭什么不批, 憑什麼不批, 为什么不批, 為什麼不批, 为什么不通过, 為什麼不通過, no reason
    given, without a reason, not explained]
  hard-to-reach: [太远, 太遠, 交通不便, 交通不方便, 没有公交, 沒有公交, 没公交, 沒公交, 公交不到, 位置偏, 地方偏, too far, far away, no bus, hard to reach]
  not-clean: [太脏, 太髒, 很脏, 很髒, 脏乱, 髒亂, 不干净, 不乾淨, 不卫生, 不衛生, 卫生太差, 衛生太差, 卫生差, 衛生差, dirty, filthy, not clean]

# Other things that many people write about, with the name that pages show
words:
  parking:
    name: {zh-Hans: 停车, zh-Hant: 停車, en: parking}
    forms: [停车, 停車, 停个车, 停個車, 车位, 車位, 没地方停, 沒地方停, 没处停, 沒處停, 停不了车, 停不了車, 泊车, 泊車, parking, parked, car park]
  toilets:
    name: {zh-Hans: 厕所, zh-Hant: 廁所, en: toilets}
    forms: [厕所, 廁所, 卫生间, 衛生間, 洗手间, 洗手間, 上厕所, 上廁所, 公厕, 公廁, toilet, toilets, restroom, washroom, bathroom]
  seats:
    name: {zh-Hans: 座位, zh-Hant: 座位, en: seats}
    forms: [座位, 椅子, 没地方坐, 沒地方坐, 没处坐, 沒處坐, 凳子, 站着等, seat, seats, chair, chairs, bench]
  opening-hours:
    name: {zh-Hans: 办公时间, zh-Hant: 辦公時間, en: opening hours}
    forms: [上班时间, 上班時間, 下班时间, 下班時間, 办公时间, 辦公時間, 营业时间, 營業時間, 午休, 中午不办, 中午不辦, 中午没人, 中午沒人, 周末不上, 週末不上, 周末不办, 週末不辦, 周六, 週六, 周日, 週日, 提前下班,
      opening hours, lunch break, closed at noon, weekend, weekends, saturday, sunday]
  telephone:
    name: {zh-Hans: 电话, zh-Hant: 電話, en: telephone}
    forms: [电话打不通, 電話打不通, 打不通, 没人接, 沒人接, 无人接听, 無人接聽, 电话没人, 電話沒人, 占线, 佔線, 不接电话, 不接電話, no one answers the phone, nobody answers the phone,
      phone is busy, hotline]
  few-counters:
    name: {zh-Hans: 开放的窗口, zh-Hant: 開放的窗口, en: open counters}
    forms: [窗口太少, 窗口少, 只开一个窗口, 只開一個窗口, 只有一个窗口, 只有一個窗口, 只开了, 只開了, 窗口没人, 窗口沒人, 窗口空着, too few counters, only one counter, only one window,
      counter was closed]
  signs:
    name: {zh-Hans: 指引, zh-Hant: 指引, en: signs}
    forms: [指示牌, 指引, 标识, 標識, 标牌, 標牌, 导引, 導引, 指路, 路标, 路標, signs, signage, signposts]
  lifts:
    name: {zh-Hans: 电梯, zh-Hant: 電梯, en: lifts}
    forms: [电梯, 電梯, 扶梯, lift, lifts, elevator, elevators, escalator]
  wheelchairs:
    name: {zh-Hans: 无障碍, zh-Hant: 無障礙, en: step-free access}
    forms: [轮椅, 輪椅, 无障碍, 無障礙, 坡道, 台阶, 台階, wheelchair, wheelchairs, ramp, step-free, accessible]
  older-people:
    name: {zh-Hans: 老年人, zh-Hant: 老年人, en: older people}
    forms: [老人不会, 老人不會, 老年人不会, 老年人不會, 老人家不会, 老人家不會, 不会用手机, 不會用手機, 没有智能手机, 沒有智能手機, 没智能手机, 沒智能手機, 老人机, 老人機, 字太小, no smartphone, elderly, older
      people, too small to read]
  children:
    name: {zh-Hans: 带孩子, zh-Hant: 帶孩子, en: bringing children}
    forms: [带孩子, 帶孩子, 带娃, 帶娃, 母婴室, 母嬰室, 哺乳, 婴儿车, 嬰兒車, with a child, with children, baby room, stroller, pram]
  heat-and-cold:
    name: {zh-Hans: 室温, zh-Hant: 室温, en: room temperature}
    forms: [空调, 空調, 太热, 太熱, 闷热, 悶熱, 太冷, air conditioning, too hot, too cold, heating]
  fees:
    name: {zh-Hans: 收费, zh-Hant: 收費, en: fees}
    forms: [收费, 收費, 太贵, 太貴, 多收, fee, fees, charged, too expensive, overcharged]
  machines:
    name: {zh-Hans: 自助机, zh-Hant: 自助機, en: kiosks}
    forms: [自助机, 自助機, 自助终端, 自助終端, 机器坏, 機器壞, 机器不能用, 機器不能用, 取号机, 取號機, kiosk, kiosks, out of order]
  face-check:
    name: {zh-Hans: 刷脸, zh-Hant: 刷臉, en: face check}
    forms: [刷脸, 刷臉, 人脸识别, 人臉識別, 人脸认证, 人臉認證, 人脸, 人臉, face check, face recognition, facial recognition]
  noise:
    name: {zh-Hans: 噪音, zh-Hant: 噪音, en: noise}
    forms: [噪音, 噪声, 噪聲, 扰民, 擾民, 太吵, 很吵, 吵死, noise, noisy, too loud]
  rubbish:
    name: {zh-Hans: 垃圾, zh-Hant: 垃圾, en: rubbish}
    forms: [垃圾, rubbish, garbage, litter]
  roads:
    name: {zh-Hans: 道路, zh-Hant: 道路, en: roads}
    forms: [路面, 坑洼, 坑窪, 路灯, 路燈, 修路, 堵车, 堵車, 红绿灯, 紅綠燈, 人行道, 井盖, 井蓋, road, roads, pothole, potholes, street light, street lights, traffic jam,
      pavement]
  water-and-power:
    name: {zh-Hans: 停水停电, zh-Hant: 停水停電, en: water and power cuts}
    forms: [停水, 停电, 停電, 漏水, 水压, 水壓, 断电, 斷電, 供暖, 暖气, 暖氣, water cut, power cut, power outage, no water, leaking, heating is off]

# What praises, or says that something was not so. The words in it do not count, because many people write "the staff were
# friendly, but" in a rating that is not good.
fine: [态度好, 態度好, 态度很好, 態度很好, 态度都很好, 態度都很好, 态度也很好, 態度也很好, 态度非常好, 態度非常好, 态度挺好, 態度挺好, 态度不错, 態度不錯, 态度很不错, 態度很不錯, 态度还不错, 態度還不錯, 态度还可以, 態度還可以,
  态度没问题, 態度沒問題, 不用排队, 不用排隊, 不需要排队, 不需要排隊, 无需排队, 無需排隊, 没有排队, 沒有排隊, 没排队, 沒排隊, 不用等太久, 没等太久, 沒等太久, 没有等太久, 沒有等太久, 没等很久, 沒等很久, 不收费, 不收費,
  not rude, not unfriendly, no queue, no waiting]

# Nouns that say nothing about what should be better, in simplified characters, as all nouns are compared
vague: [人, 事, 事情, 问题, 时候, 时间, 地方, 部门, 单位, 工作, 工作人员, 人员, 同志, 政府, 大厅, 政务, 窗口, 服务, 老百姓, 百姓, 群众, 市民, 居民, 情况, 东西, 今天, 昨天, 明天, 现在, 上午, 下午, 晚上, 原因,
  结果, 办法, 方面, 意见, 建议, 投诉, 材料, 手续, 业务, 事项, 领导, 大家, 自己, 别人, 家里, 家, 手, 话, 次, 天, 年, 月, 日, 号, 小时, 分钟, 中午, 早上, 最后, 以后, 以前, 里面, 外面, 中国, 国家, 社会, 先生,
  女士, 师傅, 点, 感觉, 希望, 态度, 信息, 内容, 方式, 过程, 中心, 街道, 社区, 小区, 附近, 路, 车, 钱, 要求, 需要, 办事, 谢谢, 您好, 你好, 请问, 有关部门, 相关部门, 局, 市, 区, 县, 省, 镇, 村, 儿子, 女儿,
  孩子, 小孩, 父亲, 母亲, 父母, 爸爸, 妈妈, 爷爷, 奶奶, 老公, 老婆, 丈夫, 妻子, 家人, 邻居, 朋友, 同事, 同学, 经办人, 申请人, 当事人, 负责人, 本人, 名字, 姓名, 时期, 年度, 月份, 星期, 周末, 方向, 样子, 机会,
  道理, 关系, 地点, 位置, 过去, 全家, 女人, 男人, 年轻人, 老师傅, 小伙子, 姑娘]

# Nouns that people add to whatever they search for. 无人机登记 and 宠物登记 are not the same wish.
vague_in_searches: [登记, 申请, 申报, 申领, 办理, 查询, 咨询, 预约, 报名, 注册, 注销, 变更, 备案, 审批, 认证, 认定, 缴费, 年检, 证明, 证件, 证书, 许可, 许可证, 补贴, 补助, 政策, 规定, 标准, 条件, 流程, 指南,
  资料, 费用, 电话, 地址, 入口, 网站, 系统, 平台, 进度, 记录, 管理, 个人, 企业, 公司, 机构]
