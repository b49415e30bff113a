import { unwrapUrl, urlInParametersOf } from '#lib/text/unwrap-url'

/** Matches meeting URLs of the big video call services, and any URL that carries a passcode. */
const knownCallUrl =
  /^https?:\/\/(?:[\w-]+\.)*(?:zoom(?:gov)?\.(?:us|com)\/(?:j|my|w|s|u|wc|skype|meetings)|meet\.google\.com|tel\.meet|teams\.(?:microsoft|live)\.com|meet\.jit\.si|8x8\.vc|(?<!(?:www|blog|help)\.)(?:whereby|webex|gotomeeting)\.com|gotomeet\.me|join\.skype\.com|chime\.aws|facetime\.apple\.com)\/[^\s]|[?&#](?:pwd|pass(?:code|word)|pin)=/i

/** Matches typical host names and room paths of Jitsi, BigBlueButton, Nextcloud Talk and the like. */
const likelyRoomUrl =
  /^https?:\/\/(?:[\w-]+\.)*(?:meet(?:ing)?s?|jitsi|bbb|bigbluebutton|greenlight|visio|vc|call|webconf)\d*(?:-[\w-]+)?\.[\w-]+\.|\/(?:b|rooms)\/\w{3}(?:-\w{3}){2}|\/call\/\w{6,12}$/i

const publicHost =
  /(?:^|\.)(?:youtube\.com|youtu\.be|vimeo\.com|github\.(?:com|io)|gitlab\.com|wikipedia\.org|jitsi\.org|arxiv\.org|medium\.com|slideshare\.net|speakerdeck\.com|trello\.com|forms\.gle|meetup\.com|lu\.ma|luma\.com|eventbrite(?:\.\w+){1,2}|facebook\.com|linkedin\.com|twitter\.com|x\.com|openstreetmap\.org|osm\.org)$|^(?:maps|docs|support|help|blog)\./
const publicPath =
  /^\/$|\/(?:maps?|events?|blog|posts?|articles?|guides?|news|downloads?|docs|wiki|20\d\d\/\d\d)(?:\/|$)|\.(?:html?|php|aspx|pdf|pptx?|md|png|jpe?g|gif|webp|mp4|zip)$/i

/** `call` is certainly a video call, `room` is probably one, and `public` is a page that anyone may see. */
export type UrlKind = 'call' | 'room' | 'public' | 'unknown'

/** Classifies a URL without looking at its context. For `unknown`, the caller decides from the surrounding text. */
export function classifyUrl(written: string): UrlKind {
  const url = unwrapUrl(written)
  if (knownCallUrl.test(url)) return 'call'
  const { hostname, pathname = '/', search, hash } = URL.parse(url) ?? {}
  // An unknown redirect service may carry a call's link in any parameter.
  const carried = search ? urlInParametersOf(url) : undefined
  const carriedKind = carried && classifyUrl(carried)
  if (carriedKind === 'call' || carriedKind === 'room') return carriedKind
  if (!hostname || publicHost.test(hostname)) return 'public'
  if (likelyRoomUrl.test(url) && pathname !== '/' && !pathname.startsWith('/events')) return 'room'
  if (publicPath.test(pathname) && (pathname !== '/' || !(search || hash))) return 'public'
  return 'unknown'
}

/** Whether an address is at a site that holds no calls, such as Luma or YouTube. */
export const isKnownPublicSite = (url: string): boolean => publicHost.test(URL.parse(url)?.hostname ?? '')
