const part = encodeURIComponent

/** A query string without empty values and without page 1. */
function query(given: Record<string, string | number | null | undefined>): string {
  const named = Object.entries(given).filter(([name, value]) => value && !(name === 'page' && value === 1))
  const text = new URLSearchParams(named.map(([name, value]) => [name, String(value)])).toString()
  return text ? `?${text}` : ''
}

/** The query parameters of the list of offers: state, kind, and the requirements for a room. */
type OffersWish = {
  state?: string
  page?: number
  kind?: string
  people?: number | null
  month?: string | null
  stepFree?: boolean
  done?: string
}

/** The filters, order and page of a list of the library. */
type LibraryList = {
  [Name in 'kind' | 'tag' | 'year' | 'sort' | 'q' | 'page']?: string | number | undefined
} & { discussed?: boolean | undefined }

const libraryQuery = ({ kind, tag, year, discussed, sort, q, page }: LibraryList) =>
  query({ kind, tag, year, discussed: discussed ? 'on' : '', sort, q, page })

/** A tag's name as it appears in URLs. The SQL function `tag_key` gives the slug and the name the same key. */
export function tagSlug(name: string): string {
  return name.replace(/[ /-]+/g, '-').replace(/[A-Z]+/g, (capitals) => capitals.toLowerCase())
}

/** Browsers resolve `.` and `..` in a path, even if encoded. These tags get a trailing space, which the lookup trims. */
const tagPart = (name: string) => part(tagSlug(name).replace(/^\.\.?$/, '$& '))

/** Decodes a path parameter, which Next leaves encoded. Returns an empty string if it is malformed. */
export function decodePathParam(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return ''
  }
}

/** The page with an event's messages or, for null, with the messages that belong to no event. */
const messagesOf = (id: string | null) => (id ? `/organize/events/${part(id)}/messages` : '/organize/messages')

/** All URLs of the site, so that a renamed page causes a compile error instead of a dead link. */
export const paths = {
  home: () => '/',
  picture: () => '/picture.png',
  welcome: () => '/welcome',
  about: () => '/about',
  howItGoes: () => '/about#format',
  events: () => '/events',
  calendar: () => '/calendar.ics',
  atomFeed: () => '/feed.xml',
  jsonFeed: () => '/feed.json',
  embed: () => '/embed',
  embedPicture: () => '/embed/picture.png',
  sitemap: () => '/sitemap.xml',
  ownCalendar: (token: string) => `/calendar/${part(token)}/events.ics`,
  event: (slug: string) => `/events/${part(slug)}`,
  eventCalendar: (slug: string) => `/events/${part(slug)}/calendar.ics`,
  eventPicture: (slug: string) => `/events/${part(slug)}/picture.png`,
  board: (slug: string) => `/events/${part(slug)}/board`,
  practiceBoard: () => '/practice',
  wallScreen: (slug: string) => `/events/${part(slug)}/board/screen`,
  findBoard: () => '/b',
  joinBoard: (code: string) => `/b/${part(code)}`,
  proposeIdea: (slug: string, idea: string) => `/events/${part(slug)}/board?idea=${part(idea)}`,
  allNotes: () => '/notes',
  notes: (slug: string) => `/notes/${part(slug)}`,
  topic: (eventSlug: string, slug: string) => `/notes/${part(eventSlug)}/${part(slug)}`,
  /** The URL that redirects to the target of the wiki link `[[name]]`. */
  named: (name: string, eventId?: string) => `/go?to=${part(name.toWellFormed())}${eventId ? `&event=${eventId}` : ''}`,
  resource: (slug: string) => `/resources/item/${part(slug)}`,
  organizeBrokenLinks: () => '/organize/links',
  conduct: () => '/conduct',
  reportSent: () => '/conduct?sent=1#report',
  privacy: () => '/privacy',
  imprint: () => '/privacy#imprint',
  notesPicture: (slug: string) => `/notes/${part(slug)}/picture.png`,
  resources: (kind?: string, list: LibraryList = {}) => `/resources${libraryQuery({ ...list, kind })}`,
  tags: (page = 1) => `/tags${query({ page })}`,
  tag: (name: string) => `/tags/${tagPart(name)}`,
  suggest: (url?: string) => `/suggest${query({ url })}`,
  entry: (slug: string) => `/resources/${part(slug)}`,
  organizeLibrary: (list: LibraryList = {}) => `/organize/library${libraryQuery(list)}`,
  organizeSuggestions: () => '/organize/library/suggestions',
  organizeDeadLinks: (page = 1) => `/organize/library/dead-links${query({ page })}`,
  organizeTag: (name: string) => `/organize/library/tags/${tagPart(name)}`,
  organizeEntry: (id: string) => `/organize/library/entries/${part(id)}`,
  organizeResource: (id: string) => `/organize/library/resources/${part(id)}`,
  organizeNewResource: (url: string, title?: string) => `/organize/library/resources/new${query({ url, title })}`,
  logo: (version: number, as?: 'icon' | 'app' | 'banner') => `/logo${query({ v: String(version), as })}`,
  mailCover: (eventId: string) => `/covers/${part(eventId)}`,
  table: (name: string) => `/covers/tables/${part(name)}`,
  storedPicture: (id: string) => `/pictures/${part(id)}`,
  search: (typed = '', page = 1) => `/search${query({ q: typed, page })}`,
  getInvolved: () => '/get-involved',
  /** For a talk, `side` is `learn` if the person wants to hear it rather than give it. `topic` prefills the form. */
  getInvolvedAs: (
    kind: string,
    { side, ...wish }: { side?: string | undefined; topic?: string; said?: 'sent' | 'kept' } = {},
  ) => `/get-involved/${part(kind)}${query({ side: side === 'learn' ? side : '', ...wish })}`,
  offer: (token: string) => `/offer/${part(token)}`,
  subscribe: (said?: 'sent') => (said ? `/subscribe?said=${said}` : '/subscribe'),
  subscribeLink: (token: string) => `/subscribe/${part(token)}`,
  askForNotes: (slug: string, said?: 'sent') => `/events/${part(slug)}/board${said ? `?said=${said}` : ''}#email-notes`,
  notesRequest: (token: string) => `/notes-request/${part(token)}`,
  unsubscribe: (token: string) => `/unsubscribe/${part(token)}`,
  signIn: (returnTo?: string) => (returnTo ? `/sign-in?to=${part(returnTo)}` : '/sign-in'),
  signInCode: (id: string) => `/sign-in/code?request=${part(id)}`,
  signInLink: (token: string) => `/sign-in/link/${part(token)}`,
  settings: () => '/settings',
  forgetMe: () => '/settings/delete',
  forgotten: () => '/settings/delete?done=1',
  addressChange: (token: string) => `/address/${part(token)}`,
  feedback: (token: string) => `/feedback/${part(token)}`,
  rsvp: (token: string) => `/rsvp/${part(token)}`,
  invitation: (token: string) => `/invitation/${part(token)}`,
  join: (token: string) => `/j/${part(token)}`,
  eventAnswered: (slug: string, said: 'yes' | 'no' | 'later') => `/events/${part(slug)}?said=${said}`,
  rsvpSent: (slug: string) => `/events/${part(slug)}?sent=1`,
  rsvpSentToOther: (slug: string) => `/events/${part(slug)}?sent=other`,
  linkSent: (slug: string) => `/events/${part(slug)}?sent=link`,
  organize: (wish: { page?: number } = {}) => `/organize${query(wish)}`,
  organizeEvents: (wish: { q?: string; upcoming?: number; page?: number } = {}) => `/organize/events${query(wish)}`,
  organizeSettings: () => '/organize/settings',
  organizePeople: (wish: { q?: string; show?: string; page?: number } = {}) => `/organize/people${query(wish)}`,
  organizePerson: (id: string) => `/organize/people/${part(id)}`,
  organizeErase: (id: string) => `/organize/people/${part(id)}/erase`,
  organizeMail: (wish: { page?: number } = {}) => `/organize/mail${query(wish)}`,
  organizeMailFate: (id: string) => `/organize/mail/${part(id)}`,
  organizeReports: (wish: { page?: number } = {}) => `/organize/reports${query(wish)}`,
  organizeOffers: ({ kind, stepFree, ...wish }: OffersWish = {}) =>
    `/organize/offers${query({ ...wish, kind: kind === 'all' ? '' : kind, stepFree: stepFree ? 'on' : '' })}`,
  organizeOffer: (id: string) => `/organize/offers/${part(id)}`,
  organizeSubscribers: (wish: { q?: string; show?: string; page?: number } = {}) =>
    `/organize/subscribers${query(wish)}`,
  organizeImport: (event?: string) => `/organize/import${query({ event })}`,
  organizeAudit: (wish: { of?: string | null; page?: number } = {}) => `/organize/audit${query(wish)}`,
  organizeIntegrations: () => '/organize/integrations',
  organizeNewEvent: () => '/organize/events/new',
  organizeNewSeries: (from?: string) => `/organize/series/new${query({ from })}`,
  organizeSeries: (id: string) => `/organize/series/${part(id)}`,
  organizeEventCopy: (id: string) => `/organize/events/new?from=${part(id)}`,
  organizeEvent: (id: string) => `/organize/events/${part(id)}`,
  organizeGuests: (
    id: string,
    wish: { q?: string; show?: string; sort?: string; page?: number; remove?: string } = {},
  ) => `/organize/events/${part(id)}/guests${query(wish)}`,
  organizeMessages: messagesOf,
  organizePost: (id: string) => `${messagesOf(id)}?post=1#linkedin`,
  organizeMessage: (id: string | null, messageId: string, page = 1) =>
    `${messagesOf(id)}/${part(messageId)}${query({ page })}`,
  organizeDoor: (id: string, guest?: string) => `/organize/events/${part(id)}/door${query({ guest })}`,
  organizeModerators: (id: string) => `/organize/events/${part(id)}/moderators`,
  organizeEdit: (id: string) => `/organize/events/${part(id)}/edit`,
  organizeCancel: (id: string) => `/organize/events/${part(id)}/cancel`,
  organizeAnnounce: (id: string) => `/organize/events/${part(id)}/announce`,
  organizeNotes: (id: string) => `/organize/events/${part(id)}/notes`,
  localMail: () => '/local/mail',
  localSignIn: (role: 'organizer' | 'member') => `/local/sign-in/${role}`,
  api: {
    document: () => '/api/openapi.json',
    resourcesAt: (url: string) => `/api/resources?url=${part(url.toWellFormed())}`,
    event: (slug: string) => `/api/events/${part(slug)}`,
    rsvps: (slug: string) => `/api/events/${part(slug)}/rsvps`,
    rsvpLink: (slug: string) => `/api/events/${part(slug)}/rsvps/link`,
    forgetSeat: (slug: string) => `/api/events/${part(slug)}/rsvps/forget`,
    feedback: (token: string) => `/api/feedback/${part(token)}`,
    rsvp: (token: string) => `/api/rsvps/${part(token)}`,
    invitation: (token: string) => `/api/invitations/${part(token)}`,
    join: (token: string) => `/api/join/${part(token)}`,
    reports: () => '/api/reports',
    addressChange: () => '/api/address-changes',
    ownData: () => '/api/own-data',
    export: () => '/api/organize/export',
    offers: () => '/api/offers',
    offer: (token: string) => `/api/offers/${part(token)}`,
    import: () => '/api/organize/import',
    subscriptions: () => '/api/subscriptions',
    notesRequests: (slug: string) => `/api/events/${part(slug)}/notes-requests`,
    notesRequest: (token: string) => `/api/notes-requests/${part(token)}`,
    checkIn: (eventId: string) => `/api/organize/events/${part(eventId)}/check-in`,
    walkIns: (eventId: string) => `/api/organize/events/${part(eventId)}/walk-ins`,
    guestsFile: (eventId: string, format?: 'xlsx') =>
      `/api/organize/events/${part(eventId)}/guests/export${query({ format, columns: 'short' })}`,
    subscription: (token: string) => `/api/subscriptions/${part(token)}`,
    unsubscribe: (token: string) => `/api/unsubscribe/${part(token)}`,
    signIn: () => '/api/sign-in',
    signInCode: () => '/api/sign-in/code',
    signInLink: () => '/api/sign-in/link',
    signInWith: (provider: string) => `/api/auth/signin/${part(provider)}`,
    localSignIn: () => '/api/local/sign-in',
    board: (id: string) => `/api/boards/${part(id)}`,
    boardStream: (id: string, wish: { since?: string | null; as?: 'public' | undefined } = {}) =>
      `/api/boards/${part(id)}/stream${query(wish)}`,
    boardCommands: (id: string) => `/api/boards/${part(id)}/commands`,
    boardSimilar: (id: string, typed: string) => `/api/boards/${part(id)}/similar${query({ q: typed })}`,
    boardExport: (id: string, format: 'md' | 'csv' | 'json') => `/api/boards/${part(id)}/export?format=${format}`,
    boardEarlier: (id: string) => `/api/boards/${part(id)}/earlier`,
    boardParticipants: (id: string) => `/api/boards/${part(id)}/participants`,
    boardLeave: (id: string) => `/api/boards/${part(id)}/leave`,
    search: (typed: string) => `/api/search${query({ q: typed })}`,
    time: () => '/api/time',
    theme: () => '/api/theme',
    signOut: () => '/api/sign-out',
  },
}
