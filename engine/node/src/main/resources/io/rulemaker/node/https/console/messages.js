// The translations of the console. Of the messages from the cluster, only states and verdicts are translated.

export const languages = {en: 'English', zh: '中文', ja: '日本語'};

/** The English, Chinese and Japanese text of each message, by key. {0} is the first argument. */
const messages = {
  absent: ['offline', '不在集群中', 'クラスターにいない'],
  isolated: ['isolated', '网络孤立', 'ネットワークから孤立'],
  actions: ['Actions', '操作', '操作'],
  activate: ['End standby', '结束待机', 'スタンバイ解除'],
  analyzed: ['Analyzed {0} of {1} failures', '已分析 {1} 种故障中的 {0} 种', '{1} 件の障害のうち {0} 件を分析済み'],
  apply: ['Apply', '执行', '実行'],
  applying: ['Applying …', '正在执行……', '実行中…'],
  atRisk: ['At risk:', '若发生故障：', '次に障害が起きると：'],
  builtInOnly: ['Only the built-in policies are active.', '仅内置策略生效。', '組み込みポリシーのみ有効です。'],
  cancel: ['Cancel', '取消', 'キャンセル'],
  changed: ['changed {0}', '修改于 {0}', '{0} に変更'],
  cleanup: ['Clean up failures', '清除故障记录', '障害記録を消去'],
  clear: ['Clear moves and bans', '撤销移动和禁止', '移動と禁止を解除'],
  close: ['Close', '关闭', '閉じる'],
  cluster: ['Cluster', '集群', 'クラスター'],
  'configure confirm': ['Keep the change', '保留更改', '変更を維持'],
  command: ['Command', '命令', 'コマンド'],
  confirm: ['Confirm that it is powered off', '我已确认它已断电', '電源断を確認した'],
  confirmChange: ['Apply this change?', '确认执行？', '実行しますか？'],
  createUser: ['To get a token, run on any member:', '要获取令牌，请在任一成员上运行：', 'トークンを取得するには、任意のメンバーで実行：'],
  decision: ['Decision', '决定', '決定'],
  decisionsDiffer: ['{0} of {1} decisions differ', '{1} 个决定中有 {0} 个不同', '{1} 件の決定のうち {0} 件が異なります'],
  delete: ['Delete node', '删除此节点', 'このノードを削除'],
  demote: ['Demote', '降级', '降格'],
  details: ['Details', '详情', '詳細'],
  disabled: ['disabled', '已停用', '無効'],
  disconnected: ['disconnected', '未连接', '未接続'],
  downtime: ['about {0} s of downtime', '约中断 {0} 秒', '約 {0} 秒停止'],
  draftOutdated: ['{0} has changed since you began this draft. Loading the draft discards that change.', '在您开始编辑此草稿后，{0} 已被更改。加载草稿将丢弃该更改。', 'この下書きを始めた後に {0} が変更されました。下書きを読み込むと、その変更は失われます。'],
  effectChanged: ['Nothing was changed: the cluster has changed, and the effect is now different. Review it, and confirm again.', '未做任何更改：集群已变化，影响有所不同。请检查后再次确认。', '何も変更していません。クラスターが変化し、影響が変わりました。確認して、もう一度実行してください。'],
  drafts: ['Other drafts:', '其他草稿：', '他の下書き：'],
  edit: ['Edit', '编辑', '編集'],
  facts: ['Leader {0} · configuration {1}', '领导节点 {0} · 配置 {1}', 'リーダー {0} · 設定 {1}'],
  failed: ['failed', '故障', '障害'],
  failures: ['Failures', '故障预演', '障害予測'],
  fence: ['Fence', '隔离', 'フェンス'],
  fileName: ['File name', '文件名', 'ファイル名'],
  find: ['Search or command', '查找，或输入命令', '検索、またはコマンド入力'],
  forPromotion: ['{0} for promotion:', '提升分数 {0}：', '昇格スコア {0}：'],
  grant: ['Grant', '授予', '付与'],
  granted: ['granted', '已授予', '付与済み'],
  idle: ['Excluded because they are not running: {0}', '未运行，故未列入：{0}', '停止中のため対象外：{0}'],
  ifLost: ['If it loses power:', '若该节点断电：', '電源が失われると：'],
  incidents: ['Incidents', '事件', 'インシデント'],
  inMaintenance: ['maintenance', '维护中', 'メンテナンス中'],
  invalidAssignment: ['Invalid argument "{0}": expected NAME=VALUE.', '参数“{0}”无效：应为 NAME=VALUE。', '引数「{0}」が無効です：NAME=VALUE の形式で指定してください。'],
  isBlocked: ['blocked', '已阻塞', 'ブロック中'],
  isFenced: ['{0} will be fenced', '{0} 将被隔离', '{0} はフェンスされます'],
  language: ['Language', '语言', '言語'],
  leader: ['leader', '领导节点', 'リーダー'],
  leaves: ['{0} no longer runs on {1}', '{0} 不再在 {1} 上运行', '{0} は {1} では動かなくなります'],
  live: ['live', '实时', 'ライブ'],
  load: ['Load …', '加载……', '読み込む…'],
  loading: ['Loading …', '加载中……', '読み込み中…'],
  logIn: ['Log in', '登录', 'ログイン'],
  logOut: ['Log out', '退出登录', 'ログアウト'],
  longest: ['Longest step:', '耗时最长：', '最も時間がかかったもの：'],
  maintenance: ['Maintenance', '进入维护', 'メンテナンス開始'],
  manage: ['Manage', '恢复管理', '管理を再開'],
  moment: ['Time', '时刻', '時点'],
  moves: ['{0} moves from {1} to {2}', '{0} 从 {1} 移动到 {2}', '{0} は {1} から {2} へ移動'],
  moveTo: ['Move to {0}', '移动到 {0}', '{0} へ移動'],
  needed: ['Not on {0} because:', '未在 {0} 上运行的原因：', '{0} で動かない理由：'],
  noConclusions: ['no current conclusions', '目前没有结论', '現在は結論なし'],
  nodes: ['Nodes', '节点', 'ノード'],
  noDowntime: ['no downtime', '没有服务中断', '停止したサービスなし'],
  noForecast: ['The current analysis does not include this failure.', '当前分析不包含此故障。', '現在の分析にこの障害は含まれていません。'],
  noIncidents: ['No incidents have been recorded', '自开始记录以来没有故障', '記録開始以来、障害はありません'],
  noOutput: ['The command printed nothing.', '命令没有输出。', 'コマンドの出力はありません。'],
  notFound: ['{0} does not exist.', '{0} 不存在。', '{0} は存在しません。'],
  nothingMoves: ['No service stops, starts or moves.', '没有服务停止、启动或移动。', '停止・起動・移動するサービスはありません。'],
  noResponse: ['{0} did not respond. The request may have been carried out; check the status.', '{0} 没有响应。请求可能已执行，请检查状态。', '{0} が応答しませんでした。要求は実行された可能性があります。状態を確認してください。'],
  notResponding: ['{0} is not responding. The state of the cluster is unknown. Reconnecting …', '{0} 没有响应，集群状态未知。正在重新连接……', '{0} が応答しません。クラスターの状態は不明です。再接続中…'],
  notRunning: ['Not running', '未运行', '停止中'],
  observed: ['last confirmed running {0}; noticed {1}; ended {2}', '最后确认运行 {0}；发现 {1}；结束 {2}', '最終稼働確認 {0}、検出 {1}、終了 {2}'],
  ongoing: ['Ongoing', '尚未结束', '継続中'],
  online: ['End standby', '恢复服务', 'サービスに復帰'],
  otherConsoles: ['Other consoles:', '其他控制台：', '他のコンソール：'],
  pages: ['Pages', '页面', 'ページ'],
  permanent: ['Attributes', '属性', '属性'],
  policies: ['Policies', '策略', 'ポリシー'],
  prepare: ['Prerequisites on every node:', '请先在每个节点上准备：', '事前に各ノードで必要：'],
  preview: ['Preview', '查看其效果', '効果を見る'],
  waitingActions: ['Waiting actions', '等待中的操作', '待機中の操作'],
  previewAnyway: ['Preview anyway', '仍然预览', '無視して効果を見る'],
  problems: ['Problems', '需要处理的问题', '対応が必要なこと'],
  promote: ['Promote', '提升', '昇格'],
  promoted: ['promoted', '主', '昇格'],
  ready: ['End maintenance', '结束维护', 'メンテナンス終了'],
  recipes: ['New service', '新建服务', '新しいサービス'],
  recommendation: ['Recommendation:', '有帮助的措施：', '有効な対策：'],
  reduceImpact: ['To reduce the impact:', '执行后损害更小：', '次を実行すると被害が減ります：'],
  refresh: ['Probe again', '重新探测', '再調査'],
  remedyAvailable: ['remedy available', '可以改善', '対策あり'],
  remove: ['Remove', '移除', '削除'],
  restart: ['Restart', '重启', '再起動'],
  restarts: ['{0} restarts on {1}', '{0} 在 {1} 上重启', '{0} は {1} で再起動'],
  revoke: ['Revoke', '收回', '取消'],
  revoked: ['revoked', '已收回', '取消済み'],
  search: ['Search', '查找', '検索'],
  servicesDown: ['services down: {0}', '{0} 个服务中断', '{0} 個のサービスが停止'],
  servicesUnknown: ['services in an unknown state: {0}', '{0} 个服务状态未知', '{0} 個のサービスが状態不明'],
  set: ['Set', '设置', '設定'],
  simulating: ['Simulating …', '正在副本上试算……', 'コピーで試しています…'],
  standby: ['Standby', '待机', 'スタンバイ'],
  start: ['Start', '启动', '起動'],
  starts: ['{0} starts on {2}', '{0} 在 {2} 上启动', '{0} は {2} で起動'],
  stillDown: ['still down', '仍然中断', '停止中'],
  stop: ['Stop', '停止', '停止'],
  stops: ['{0} stops on {1}', '{0} 在 {1} 上停止', '{0} は {1} で停止'],
  'survives no': ['Not fault tolerant: {0}', '无法承受任意单点故障：{0}', '単一障害に耐えられません: {0}'],
  'survives unknown': ['Fault tolerance is unknown: {0}', '容错能力未知：{0}', '耐障害性は不明です: {0}'],
  'survives yes': ['Every service survives any single failure, {0}', '任何单点故障后所有服务均可继续（{0}）', 'どの単一障害でも全サービスが継続します（{0}）'],
  survivesAll: ['Every service survives any single failure', '任何单点故障后所有服务均可继续', 'どの単一障害でも全サービスが継続します'],
  switchOver: ['Switch over to {0}', '切换主节点到 {0}', '{0} へスイッチオーバー'],
  tickets: ['Tickets', '票据', 'チケット'],
  timeline: ['Timeline', '时间线', 'タイムライン'],
  token: ['Token', '令牌', 'トークン'],
  transient: ['Transient attributes', '临时属性', '一時属性'],
  tryIt: ['Try', '试算', '試す'],
  tryRule: ['Try a rule against this cluster', '在本集群上试算规则', 'このクラスターでルールを試す'],
  undo: ['Undo', '撤销', '元に戻す'],
  unknown: ['unknown', '未知', '不明'],
  unmanage: ['Unmanage', '停止管理', '管理を停止'],
  unmanaged: ['unmanaged', '未管理', '管理外'],
  unset: ['Unset', '取消该设置', '解除する'],
  unsupported: ['The console does not support "{0}". Use the command line.', '控制台不支持“{0}”，请使用命令行。', 'コンソールは「{0}」に対応していません。コマンドラインを使用してください。'],
  unsurvivedFailures: ['{0} of {1} single failures cause an outage or a split brain', '{1} 种单点故障中有 {0} 种会造成损害', '{1} 件の単一障害のうち {0} 件で被害が出ます'],
  updating: ['Updating … This page may be outdated.', '正在更新……此页面可能已过时。', '更新中…このページは古い可能性があります。'],
  userName: ['User name', '用户名', 'ユーザー名'],
  utilization: ['Capacities', '容量', '容量'],
  zoomIn: ['Zoom in', '放大', '拡大'],
  zoomOut: ['Zoom out', '缩小', '縮小'],

  // Relations between two resources.
  'is WITH': ['runs with', '同节点运行', '同じノードで稼働'],
  'is APART': ['runs apart from', '分开运行', '別のノードで稼働'],
  'is AFTER': ['starts after', '启动晚于', '先に起動するもの'],
  'is BEFORE': ['starts before', '启动早于', '後に起動するもの'],

  // The impact of a failure on a service.
  'is again': ['also restarts', '也会重启', '巻き添えで再起動'],
  'is gone': ['downtime in seconds', '中断若干秒', '数秒間停止'],
  'is less': ['runs on fewer nodes', '在较少节点上运行', '稼働ノードが減少'],
  'is stop': ['stops', '停止', '停止'],
  'is twice': ['split-brain risk', '可能重复运行', '二重起動の恐れ'],
  'is unfenceable': ['cannot be fenced', '无设备可隔离', 'フェンスできるデバイスなし'],

  // Problems by kind. The English text is part of the status.
  'is blocked': [, '因故障而阻塞', '障害によりブロック中'],
  'is busy': [, '正在执行转换', '遷移を実行中'],
  'is failed': [, '失败的操作', '失敗した操作'],
  'is fencing': [, '正在隔离', 'フェンス中'],
  'is fencing-disabled': [, '隔离已禁用：网络故障可能使资源在两个节点上同时运行并损坏数据', 'フェンシングが無効です：ネットワーク障害でリソースが二重起動し、データが破損する恐れがあります'],
  'is joining': [, '正在加入', '参加中'],
  'is link-down': [, '链路中断，使用其他链路', 'リンク断、他のリンクを使用中'],
  'is maintenance': [, '维护中', 'メンテナンス中'],
  'is maintenance-mode': [, '维护模式：不启动也不停止任何资源', 'メンテナンスモード：何も起動・停止しません'],
  'is near-miss': [, '节点险些被判定为丢失', 'ノード喪失の判定寸前'],
  'is no-leader': [, '没有领导节点：不做任何决定', 'リーダー不在：何も決定されません'],
  'is no-quorum': [, '没有法定人数：联系到的成员太少', 'クォーラムなし：連絡できるメンバーが不足'],
  'is offline': [, '离线', 'オフライン'],
  'is ok': [, '一切正常', 'すべて決定どおり'],
  'is udp-blocked': [, 'UDP 被阻止，短暂的网络中断可能导致故障转移', 'UDP が遮断されているため、短いネットワーク障害でもフェイルオーバーが起こりえます'],
  'is path-mtu': [, '路径 MTU 小于接口的 MTU', 'パス MTU がインターフェースの MTU より小さい'],
  'is policies-rejected': [, '成员无法使用某个策略', 'メンバーが使用できないポリシーがあります'],
  'is standby': [, '待机', 'スタンバイ中'],
  'is stop-all': [, '所有资源都将停止', '全リソースを停止する設定'],
  'is stopped': [, '已停止，但无人要求', '指示なしに停止中'],
  'is unclean': [, '需要隔离', 'フェンスが必要'],
  'is unconnected': [, '未连接', '未接続'],
  'is unconfirmed': [, '最近的更改将被撤回，时间：', '直前の変更は次の時刻に取り消されます：'],
  'is scheduler-failed': [, '没有决定，一切保持原状', '決定なし、現状維持'],
  'is unknown': [, '状态未知', '状態不明'],
  'is unfenced': [, '已失联且未能隔离：其资源不会在别处启动', '喪失しフェンス失敗：そこで動いていたものは他で起動しません'],
  'is witness-down': [, '无法连接见证节点', 'ウィットネスに接続できません'],
  'is witness-no-vote': [, '见证节点的投票不可用', 'ウィットネスの票を利用できません'],
};

/** The texts that the cluster reports in English. The first match counts, and arguments are translated too. */
const reported = [
  ['{0} ({1})', '{0} ({1})', '{0} ({1})'],

  // The states of a node.
  ['maintenance', '维护中', 'メンテナンス中'],
  ['offline', '离线', 'オフライン'],
  ['on-fail', '因故障', '障害による'],
  ['online', '在线', 'オンライン'],
  ['pending', '正在加入', '参加中'],
  ['standby', '待机', 'スタンバイ'],
  ['unclean', '需要隔离', '要フェンス'],
  ['unknown', '未知', '不明'],
  ['with active resources', '仍有资源运行', 'リソース稼働中'],

  // The kinds of resources, and their pending operations.
  ['bundle', '捆绑', 'バンドル'],
  ['clone', '克隆', 'クローン'],
  ['group', '组', 'グループ'],
  ['primitive', '资源', 'リソース'],
  ['demote', '正在降级', '降格中'],
  ['migrate_from', '正在迁移', '移行中'],
  ['migrate_to', '正在迁移', '移行中'],
  ['monitor', '正在监控', '監視中'],
  ['notify', '正在通知', '通知中'],
  ['promote', '正在提升', '昇格中'],
  ['start', '正在启动', '起動中'],
  ['stop', '正在停止', '停止処理中'],

  // The reasons and conditions of a verdict on fault tolerance.
  ['if {0}, and if {1}', '前提是{0}，且{1}', '{0}、かつ{1}'],
  ['if {0}', '前提是{0}', '{0}'],
  ['no host loses power together with its management controller', '主机不会与其管理控制器同时断电', 'ホストと管理コントローラーが同時に電源を失わない場合'],
  ['no service depends on {0}, which cannot store a vote in time', '没有服务依赖无法及时保存投票的 {0}', '投票を時間内に保存できない {0} に依存するサービスがない場合'],
  ['the only network between the members is itself redundant', '成员之间唯一的网络本身是冗余的', 'メンバー間の唯一のネットワーク自体が冗長である場合'],
  ['no service is running', '没有服务在运行', '稼働中のサービスなし'],
  ['the analysis failed: {0}', '分析失败：{0}', '分析に失敗：{0}'],
  ['the cluster has no quorum', '集群没有法定人数', 'クラスターにクォーラムがありません'],
  ['the latest change is still being analyzed', '仍在分析最近的更改', '最新の変更を分析中'],
  ["the witness's vote is unavailable", '见证节点的投票不可用', 'ウィットネスの票を利用できません'],
  ['{0} and {1} more are not running', '{0} 及另外 {1} 个未运行', '{0} ほか {1} 件が停止中'],
  ['{0} and {1} more are waiting to be fenced', '{0} 及另外 {1} 个等待隔离', '{0} ほか {1} 台がフェンス待ち'],
  ['{0} is not running', '{0} 未运行', '{0} が停止中'],
  ['{0} is waiting to be fenced', '{0} 等待隔离', '{0} がフェンス待ち'],
].map(texts => ({texts, pattern: new RegExp(`^${texts[0].replace(/[()]/g, '\\$&').replace(/\{\d\}/g, '(.+?)')}$`)}));

let language = 0;

/** Selects a language by its code, falling back to English. */
export function setLanguage(code) {
  language = Math.max(0, Object.keys(languages).indexOf(code));
  document.documentElement.lang = Object.keys(languages)[language];
  localStorage.setItem('language', document.documentElement.lang);
}

/** Returns whether a key has a translation in the selected language. */
export const has = key => Boolean(messages[key]?.[language]);

/** Returns the translation of a key, with its arguments substituted. */
export function t(key, ...args) {
  const text = messages[key]?.[language] ?? messages[key]?.[0] ?? key;
  return text.replace(/\{(\d)\}/g, (all, index) => args[index]);
}

/** Translates a state or a verdict of the cluster. Any other text stays English. */
export function translated(text = '') {
  const {texts, pattern} = language > 0 && reported.find(each => each.pattern.test(text)) || {};
  // An argument at the start of a sentence is a name.
  const argument = (all, index) => /^\{0\} \w/.test(texts[0]) ? text.match(pattern)[Number(index) + 1]
    : translated(text.match(pattern)[Number(index) + 1]);
  return texts ? texts[language].replace(/\{(\d)\}/g, argument) : text;
}

/** Formats a date and time for the selected language. English follows the browser's region. */
export const dateTime = time =>
  new Date(time).toLocaleString(language === 0 ? undefined : document.documentElement.lang, {hourCycle: 'h23'});
