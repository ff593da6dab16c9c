# The characters and words by which names are told from other text (`names.py`, `name_cues.py`). All are in simplified characters.

# surnames of one character, the most frequent first
surnames: |
  王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗郑梁谢宋唐许韩冯邓曹彭曾肖萧田董袁潘蒋蔡余杜叶程苏魏吕丁任沈姚卢姜崔钟谭陆汪范金石廖贾夏韦付傅方白邹孟熊秦邱江尹薛闫阎段雷侯龙史陶黎贺顾毛郝龚邵万钱严武戴莫孔向汤
  高于覃常温康施牛樊葛邢安齐易乔伍庞颜倪庄聂章鲁岳翟殷詹申欧耿关兰焦俞左柳甘祝包宁尚符舒阮柯纪梅童凌毕单季裴霍涂成苗谷盛曲翁冉骆蓝路游辛靳管柴蒙鲍华喻祁蒲房滕屈饶解牟艾尤阳时穆农司卓古吉缪简车项连芦麦褚
  娄窦戚岑景党宫费卜冷晏席卫米柏宗瞿桂全佟应臧闵苟邬边卞姬师和仇栾隋商刁沙荣巫寇桑郎甄丛仲虞敖巩明佘池查麻苑迟邝官封谈匡鞠惠荆乐冀郁胥南班储原栗燕楚鄢劳谌奚皮粟冼蔺楼盘满闻位厉伊仝区郜海阚花权强帅屠豆朴
  盖练廉禹井祖漆巴丰支卿国狄平计索宣晋相初门云容敬来扈晁芮都普阙浦戈伏鹿薄邸雍辜羊阿乌母裘亓修邰赫杭况那宿鲜印逯隆茹诺战慕危玉银亢嵇公哈湛宾戎勾茅利於呼居揭干但尉冶斯元束檀衣信展阴昝智幸奉植衡富尧闭由赖
  洪文昌贲诸钮滑荀羿汲邴糜隗宓郗韶蓟鄂籍莘贡逄堵宰郦郤璩濮郏宦庾暨弘殳蔚越夔厍訾毋乜巢蒯竺桓丘庹仉佴谯笪沐禄酆水秋怀占代腾福仁寿东广苍

# surnames of more characters
surnames_of_two: |
  欧阳 上官 司马 诸葛 东方 独孤 南宫 夏侯 皇甫 尉迟 公孙 慕容 宇文 长孙 司徒 司空 令狐 轩辕 端木 申屠 闻人 钟离 澹台 公冶 宗政 濮阳 淳于 单于 太叔 仲孙 鲜于 闾丘 亓官
  万俟 赫连 呼延 东郭 南门 羊舌 微生 梁丘 左丘 东门 西门 拓跋 纳兰 公羊 谷梁 段干 百里 第五 即墨 完颜 耶律 爱新觉罗 叶赫那拉 海春 达奚 褚师 张简 范姜

# surnames that are more often other words when they stand alone
also_words: |
  于时向任应都来高和成那但由位全强国平满干原解连管简单关包路车钱金房门明计查修相初印信权区海花云常安游项康展公利元居容支母阳方白黄石马牛羊皮米豆麻井玉银古南左温冷商师官党司童曲封谈练智幸富闭况宿战危索宣
  农边席卫宗闻迟普阴祖盖乐盘班储楼栗伏呼束衣斯植水秋怀占代腾福仁寿东广苍文越费

# those of them that are surnames if another short word follows
often_surnames: |
  高黄马石白方金安任常于康关海温江水鲁冷游童钱文

# those of them that are surnames beside a relative or a title, too
frequent_surnames: |
  向易

# what often follows a surname that is used as a word, and is in hardly any given name
no_given_names: |
  的了着过在是不没与跟及或而但也就都还又再才只很太最更些去到说讲问叫让请找给替帮把被将对从因所以我你您他她它们咱谁这那哪其某每各个位次号岁日点分块钱下里外后内间能会要想该须使用做办当两几半第约等吗呢吧啊呀嘛啦哦么

# characters that are frequent in given names
in_given_names: |
  伟刚勇毅俊峰强军平保东文辉力明永健世广志义兴良海山仁波宁贵福生龙元全国胜学祥才发武新利清飞彬富顺信子杰涛昌成康星光天达安中林坚和博诚振思群豪心邦乐功松善庆民友江超浩亮宏斌栋维翔旭鹏泽晨建家树德盛雄
  秀英华慧美娜静淑惠珠翠雅芝玉萍红玲芬芳燕彩春菊兰凤洁梅琳素云莲雪荣爱霞香月艳瑞佳嘉琼珍莉桂晶秋锦青婷颖丹君欣晓欢丽阳洋宇雨小大金立长正跃卫

# words of one character that stand between names, and are seldom a part of them
between: |
  的了着过在是不没和与跟同及或而但也就都还又再才只很太最更真好多少些有无去来到说讲问叫让请找给替帮把被将对向从为因所以我你您他她它们咱谁这那哪其某每各个位名次号岁年月日天点分时元块钱人上下中里外前后内间
  旁左右能会可要得想该应须使用做办当如若一二三四五六七八九十百千万两几半第约近至于等吗呢吧啊呀嘛啦哦么样且并则即却竟居仍已曾正刚总常先早晚快慢走坐站看听写读拿带送收发交开关换改查填签打接回退停住吃喝买卖
  借花贵便新旧大小长短高低难易错坏差冷热脏乱吵懂记忘怕气急忙累病死生女男爸妈爷奶哥姐弟妹叔姨舅嫂

# other characters that are often words of their own
usual: |
  件由按本码另此事条代选未待试机页加运维勾扫需起随微评信器取张数台值区字段实重共含凭经拍移缺原见空转项清卡像自作达类印致地较仅受单秒限版父母步免份列法照输头话归词寄种满容挂剩非比漏连获放变博封出往调供屏
  制领持齐率表进刷主补村核存跳续证成处均否逐省钉完计整算占既排电脸组厅通节除群管传包亮角格纸沿折露久暂批标句弹图串丢防止捡者猜迟市县州楼栋趁跑入级念够报款参现车水路门饭药肉菜茶酒书笔墙桌椅床灯锁狗猫树草
  鸟鱼雨雪风火山河海湖田井桥船街巷室层院校班课队伍团厂店家房屋墓厕尿血眼耳口手脚腿牙心肺肝胃背腰肩脑皮毛骨痛痒伤疤瘫聋哑瞎瘦胖老活睡醒哭笑骂闹喊抢偷骗赌赔罚押租售欠付费税奖假破臭凉暖湿干硬软轻深浅宽窄厚
  薄粗细甜苦辣咸酸香美丑穷富贫怪恨爱喜欢盼望愿教学考练修建拆砸推拉拖拽搬抬扛抱抓捉压踢踩爬飞游划摔倒跌撞碰挤堵塞滴流淌冲洗擦晒吹烧煮炒炸烤切砍剪刮割挖埋养喂杀救治医护守保迎陪伴离别留躲藏追赶逃冒装卸载航
  吨斤米克升寸尺丈亩副套双根支匹辆架艘座幢扇面片粒颗朵棵束捆堆行伙届期趟遍顿场阵番声篇章册部集卷幅盒箱袋瓶罐桶盆碗盘杯壶锅盏闪黑红绿蓝黄白灰紫亲嘴身弄搞嫌嗯哎唉哈嘿呵哼俩仨啥咋甭勿莫偏究毕确必定准许敢肯
  令虽尽论凡然何况甚托育舞

# what stands before a surname or a given name: 小王, 老李, 阿强
nicknames: |
  小老阿

# what follows a surname, and is not hidden
titles: |
  先生 女士 小姐 同志 老师 师傅 医生 大夫 护士 主任 科长 局长 处长 所长 院长 校长 队长 站长 镇长 村长 组长 主管 经理 书记 警官 律师 教授 工程师 会计 阿姨 叔叔 大叔
  大爷 大妈 大姐 大哥 伯伯 奶奶 爷爷 总监 主席 委员 干事 班长 店长 某某 某

# what stands before a name
introducing: |
  我叫 名叫 叫做 我是 姓名 名字叫 名字是 联系人 本人 经办人 申请人 工号 叫

# people whose name often follows at once, as after a title: 我儿子于洋
relations: |
  父亲 母亲 爸爸 妈妈 我爸 我妈 爷爷 奶奶 外公 外婆 公公 婆婆 岳父 岳母 丈夫 妻子 老公 老婆 爱人 老伴 前夫 前妻 儿子 女儿 孩子 小孩 儿媳 女婿 孙子 孙女 外孙 侄子 侄女 外甥
  哥哥 姐姐 弟弟 妹妹 表哥 表姐 表弟 表妹 舅舅 姑姑 亲戚 家属 男友 女友 邻居 同事 同学 朋友 室友 房东 租客 业主 老板 员工 学生 患者 民警 保安 司机 工作人员 负责人

# after such a word: what begins with a surname, and is far more often no name
after_people: |
  于是 于今 于昨 于本 于此 于近 于同 于该 向来 向本 向贵 任何 任务 任性 任职 任教 任由 任意 任命 任凭 付款 付费 付清 付出 付钱 付不 高考 高中 高烧 高兴 高血 高龄 高位 高度 高温 高价
  高校 高空 高声 高效 高三 高二 高一 马上 马虎 马路 曾经 曾用 方便 方面 方法 方式 方案 白天 白血 白内 白跑 白等 白白 严重 严格 严厉 严肃 周末 周围 周边 周岁 周转 周日 周一 周二 周三 周四 周五
  周六 何时 何必 许多 许可 许久 许诺 金额 金融 余额 万一 万分 万元 钱包 程序 程度 段时 谢谢 谢绝 黄昏 黄疸 毛病 顾不 顾客 顾虑 范围 郑重 陆续 罗列 田地 张贴 张口 张嘴 苏醒 杜绝 陈述 胡乱
  胡说 夏天 石头 常年 常常 常住 康复 安排 安全 安置 安装 温柔 温和 游泳 冷漠 冷淡 文化 文件 海外 水平 钟点 戴口 武断 莫名 毕业 焦虑 严禁 江苏 江西 海南 向家 符合 尤其 易过 易感 易怒

# what the dictionary takes for names, and people write about other things
no_names: |
  由于 井盖 令牌 依附于 保健 保姆 养老 养老金 养老院 养蜂 冷冰冰 勾选 华为 卡死 卫星 古树名 司法鉴定 周全 和平村 和暖 太久 太贵 孙女 孙子 孤儿 宝宝 宝贝 宣传品 宰客 容缺 封信
  小姐 居留证 屠宰 师傅 常用语 幼儿园 康复 康复训练 张贴 征兵 慈善 戴帽子 换人 摩托 支付宝 敬老 敬老院 施工图 无人驾驶 明白 曾用名 本专科 林木 段时间 水土保持 永久性
  法律援助 洪水 清真寺 滑雪 玉米 申请书 申请人 白名单 盖房子 盖章 石沉大海 科考 程序修改 简体中文 红绿灯 经审查 维修工 老公 考驾照 英文名 许可 许可法 许可证 谢谢 谢谢您
  通知书 采石 银行卡 阳光 陆生 高德 齐全

# words in Latin letters that are common in Chinese text, and name nobody
latin: |
  a3 a4 ai android app atm ca chrome cpu doc docx e-mail edge email etc excel gb gps http https id
  ie ios ip it jpeg jpg kb mail mb nfc ok pc pdf png pos qq sim sms u ukey url usb vip vs wechat
  wi-fi wifi windows word wps www xls xlsx hpv pcr
