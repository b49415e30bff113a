const encodePart = encodeURIComponent

/** A query string without empty values and without page 1. */
function queryString(given: Record<string, string | number | null | undefined>): string {
  const named = Object.entries(given).filter(([name, value]) => value && !(name === 'page' && value === 1))
  const text = new URLSearchParams(named.map(([name, value]) => [name, String(value)])).toString()
  return text ? `?${text}` : ''
}

type OffersQuery = {
  q?: string
  state?: string
  page?: number
  kind?: string
  people?: number | null
  month?: string | null
  stepFree?: boolean
  done?: string
}

type LibraryListQuery = {
  [Name in 'kind' | 'tag' | 'year' | 'sort' | 'q' | 'page']?: string | number | undefined
} & { [Name in 'discussed' | 'untagged' | 'unlinked' | 'start']?: boolean | undefined }

const on = (isOn?: boolean) => (isOn ? 'on' : '')

function libraryQuery({ kind, tag, year, discussed, untagged, unlinked, start, sort, q, page }: LibraryListQuery) {
  const marks = { discussed: on(discussed), untagged: on(untagged), unlinked: on(unlinked), start: on(start) }
  return queryString({ kind, tag, year, ...marks, sort, q, page })
}

/** A tag's name as it appears in URLs. Lookups by the SQL function `tag_key` treat the slug and the name as equal. */
function tagSlug(name: string): string {
  return name.replace(/[ /-]+/g, '-').replace(/[A-Z]+/g, (capitals) => capitals.toLowerCase())
}

/** Encodes a tag for a URL path. "." and ".." would be relative paths, so they get a space, which lookups trim. */
const tagPathSegment = (name: string) => encodePart(tagSlug(name).replace(/^\.\.?$/, '$& '))

/** Decodes a path parameter, which Next leaves encoded. Returns an empty string if it is malformed. */
export function decodePathParam(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return ''
  }
}

/** The page with an event's messages or, for null, with the messages that belong to no event. */
/** What the toolbars of Guests and People can open below themselves. */
export type GuestsPanel = 'add' | 'addresses'
export type PeoplePanel = 'organizer' | 'block'

const messagesPath = (id: string | null) => (id ? `/organize/events/${encodePart(id)}/messages` : '/organize/messages')

/** Makes a board focus its field for a new topic. */
export const proposeFragment = '#propose'

/** Makes a board open the dialog of Start over. */
export const startOverParameter = 'start-over'

/** Makes a closed board unfold its topics and notes, and scroll to them. */
export const boardNotesSuffix = '?all=1#all-topics'

/** All URLs of the site, so that a renamed page causes a compile error instead of a dead link. */
export const paths = {
  home: () => '/',
  picture: (version?: string) => `/picture.png${queryString({ v: version })}`,
  undatedPicture: (version?: string) => `/about/picture.png${queryString({ v: version })}`,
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
  ownCalendar: (token: string) => `/calendar/${encodePart(token)}/events.ics`,
  event: (slug: string) => `/events/${encodePart(slug)}`,
  eventCalendar: (slug: string) => `/events/${encodePart(slug)}/calendar.ics`,
  eventPicture: (slug: string, version?: string) =>
    `/events/${encodePart(slug)}/picture.png${queryString({ v: version })}`,
  board: (slug: string) => `/events/${encodePart(slug)}/board`,
  proposeTopic: (slug: string) => `/events/${encodePart(slug)}/board${proposeFragment}`,
  boardTopic: (slug: string, topicId: string) => `/events/${encodePart(slug)}/board#topic-${encodePart(topicId)}`,
  boardNotes: (slug: string) => `/events/${encodePart(slug)}/board${boardNotesSuffix}`,
  startOver: (slug: string) => `/events/${encodePart(slug)}/board?${startOverParameter}=1`,
  practiceBoard: () => '/practice',
  wallScreen: (slug: string) => `/events/${encodePart(slug)}/board/screen`,
  wallScreenOfRoom: (slug: string) => `/events/${encodePart(slug)}/board/screen?room=1`,
  tableCards: (slug: string) => `/events/${encodePart(slug)}/board/tables`,
  findBoard: () => '/b',
  joinBoard: (code: string) => `/b/${encodePart(code)}`,
  proposeIdea: (slug: string, idea: string) =>
    `/events/${encodePart(slug)}/board?idea=${encodePart(idea)}${proposeFragment}`,
  allNotes: (page = 1) => `/notes${queryString({ page })}`,
  notes: (slug: string) => `/notes/${encodePart(slug)}`,
  sharedNotes: (slug: string, key: string) => `/notes/${encodePart(slug)}${queryString({ key })}`,
  topic: (eventSlug: string, slug: string) => `/notes/${encodePart(eventSlug)}/${encodePart(slug)}`,
  /** The URL that redirects to the target of the wiki link `[[name]]`. */
  named: (name: string, eventId?: string) =>
    `/go?to=${encodePart(name.toWellFormed())}${eventId ? `&event=${eventId}` : ''}`,
  resource: (slug: string) => `/resources/item/${encodePart(slug)}`,
  conduct: () => '/conduct',
  reportSent: () => '/conduct?sent=1#report',
  privacy: () => '/privacy',
  notesPicture: (slug: string, version?: string) =>
    `/notes/${encodePart(slug)}/picture.png${queryString({ v: version })}`,
  resources: (kind?: string, list: LibraryListQuery = {}) => `/resources${libraryQuery({ ...list, kind })}`,
  tags: (page = 1) => `/tags${queryString({ page })}`,
  tag: (name: string) => `/tags/${tagPathSegment(name)}`,
  suggest: (url?: string) => `/suggest${queryString({ url })}`,
  entry: (slug: string) => `/resources/${encodePart(slug)}`,
  organizeLibrary: (list: LibraryListQuery = {}) => `/organize/library${libraryQuery(list)}`,
  organizeSuggestions: (folder?: string) => `/organize/library/suggestions${queryString({ folder })}`,
  organizeDeadLinks: (page = 1) => `/organize/library/dead-links${queryString({ page })}`,
  organizeTag: (name: string) => `/organize/library/tags/${tagPathSegment(name)}`,
  organizeEntry: (id: string, list?: string) => `/organize/library/entries/${encodePart(id)}${queryString({ list })}`,
  organizeResource: (id: string, list?: string) =>
    `/organize/library/resources/${encodePart(id)}${queryString({ list })}`,
  organizeNewResource: (url: string) => `/organize/library/resources/new${queryString({ url })}`,
  logo: (version: number, as?: 'icon' | 'app' | 'banner') => `/logo${queryString({ v: String(version), as })}`,
  mailCover: (eventId: string) => `/covers/${encodePart(eventId)}`,
  generatedCover: (name: string) => `/covers/tables/${encodePart(name)}`,
  storedPicture: (id: string) => `/pictures/${encodePart(id)}`,
  /** `page` is a file of docs/, without `.md`. */
  help: (page = '', anchor = '') => `/help${page && `/${page}`}${anchor && `#${anchor}`}`,
  helpPicture: (name: string) => `/help/pictures/${name}`,
  search: (typed = '', page = 1) => `/search${queryString({ q: typed, page })}`,
  getInvolved: () => '/get-involved',
  /** The URL of a form for offers. `side: 'learn'` requests a talk instead of offering one; `topic` prefills it. */
  getInvolvedAs: (
    kind: string,
    { side, ...params }: { side?: string | undefined; topic?: string; said?: 'sent' | 'kept' } = {},
  ) => `/get-involved/${encodePart(kind)}${queryString({ side: side === 'learn' ? side : '', ...params })}`,
  offer: (token: string) => `/offer/${encodePart(token)}`,
  rsvpForm: (slug: string) => `/events/${encodePart(slug)}#rsvp`,
  subscribe: (said?: 'sent') => (said ? `/subscribe?said=${said}` : '/subscribe'),
  invitationSettings: () => '/settings#invitations',
  reminderSettings: () => '/settings#reminders',
  reminders: (token: string, said?: 'saved') => `/reminders/${encodePart(token)}${said ? `?said=${said}` : ''}`,
  subscribeLink: (token: string) => `/subscribe/${encodePart(token)}`,
  askForNotes: (slug: string, said?: 'sent' | 'confirmed') =>
    `/events/${encodePart(slug)}/board${said ? `?said=${said}` : ''}#email-notes`,
  stillMeeting: (token: string) => `/still-meeting/${encodePart(token)}`,
  undoSeries: (token: string) => `/undo-series/${encodePart(token)}`,
  rejoinSeries: (token: string) => `/rejoin-series/${encodePart(token)}`,
  notesRequest: (token: string) => `/notes-request/${encodePart(token)}`,
  unsubscribe: (token: string) => `/unsubscribe/${encodePart(token)}`,
  signIn: (returnTo?: string) => (returnTo ? `/sign-in?to=${encodePart(returnTo)}` : '/sign-in'),
  /** It names the RSVP or request by its id, since a return path is stored and logged, and a token is secret. */
  signInToRsvp: (id: string) => `/sign-in?to=${encodePart(`/rsvp/${id}`)}`,
  signInCode: (id: string) => `/sign-in/code?request=${encodePart(id)}`,
  signInLink: (token: string) => `/sign-in/link/${encodePart(token)}`,
  settings: () => '/settings',
  forgetMe: () => '/settings/delete',
  forgotten: () => '/settings/delete?done=1',
  addressChange: (token: string) => `/address/${encodePart(token)}`,
  feedback: (token: string) => `/feedback/${encodePart(token)}`,
  rsvp: (token: string) => `/rsvp/${encodePart(token)}`,
  rsvpWithNameChecked: (token: string) => `/rsvp/${encodePart(token)}?named=1`,
  invitation: (token: string) => `/invitation/${encodePart(token)}`,
  join: (token: string) => `/j/${encodePart(token)}`,
  seat: (token: string) => `/seat/${encodePart(token)}`,
  eventAnswered: (slug: string, said: 'yes' | 'no' | 'later') => `/events/${encodePart(slug)}?said=${said}#answer`,
  rsvpSent: (slug: string) => `/events/${encodePart(slug)}?sent=1`,
  rsvpFormAsSent: (slug: string) => `/events/${encodePart(slug)}?again=1#rsvp`,
  rsvpSentToOther: (slug: string) => `/events/${encodePart(slug)}?sent=other`,
  linkSent: (slug: string) => `/events/${encodePart(slug)}?sent=link`,
  organize: (params: { page?: number } = {}) => `/organize${queryString(params)}`,
  organizeEvents: (params: { q?: string; upcoming?: number; page?: number } = {}) =>
    `/organize/events${queryString(params)}`,
  organizeSettings: () => '/organize/settings',
  organizePeople: (
    params: { q?: string; show?: string; sort?: string | undefined; page?: number; open?: PeoplePanel } = {},
  ) => `/organize/people${queryString(params)}`,
  organizeAddPerson: () => '/organize/people/new',
  organizePerson: (id: string) => `/organize/people/${encodePart(id)}`,
  /** An organizer's page with its handover form open. The form leads on to deleting the account. */
  organizeHandoverBeforeDeletion: (id: string) => `/organize/people/${encodePart(id)}?then=delete#role`,
  organizeErase: (id: string) => `/organize/people/${encodePart(id)}/erase`,
  organizeMail: (params: { page?: number } = {}) => `/organize/mail${queryString(params)}`,
  organizeAutomaticMails: () => '/organize/mail#automatic',
  organizeMailLimit: () => '/organize/mail#limit',
  organizeMailStatus: (id: string) => `/organize/mail/${encodePart(id)}`,
  organizeReports: (params: { page?: number } = {}) => `/organize/reports${queryString(params)}`,
  organizeOffers: ({ kind, stepFree, ...params }: OffersQuery = {}) =>
    `/organize/offers${queryString({ ...params, kind: kind === 'all' ? '' : kind, stepFree: stepFree ? 'on' : '' })}`,
  organizeOffer: (id: string) => `/organize/offers/${encodePart(id)}`,
  organizeSubscribers: () => '/organize/people?show=subscribers&sort=newest',
  organizeImport: (event?: string) => `/organize/import${queryString({ event })}`,
  organizeAudit: (params: { of?: string | null; page?: number } = {}) => `/organize/audit${queryString(params)}`,
  organizeIntegrations: () => '/organize/integrations',
  organizeNewEvent: () => '/organize/events/new',
  organizeNewSeries: (from?: string) => `/organize/series/new${queryString({ from })}`,
  organizeSeries: (id: string) => `/organize/series/${encodePart(id)}`,
  organizeEventCopy: (id: string) => `/organize/events/new?from=${encodePart(id)}`,
  /** A copy of an event without its speakers, co-hosts and sponsors. */
  organizePlanNext: (id: string) => `/organize/events/new?from=${encodePart(id)}&with=none`,
  organizeEvent: (id: string) => `/organize/events/${encodePart(id)}`,
  organizeGuests: (
    id: string,
    params: { q?: string; show?: string; sort?: string; page?: number; remove?: string; open?: GuestsPanel } = {},
  ) => `/organize/events/${encodePart(id)}/guests${queryString(params)}`,
  organizeMessages: messagesPath,
  organizeComments: (id: string) => `${messagesPath(id)}#comments`,
  organizePost: (id: string) => `${messagesPath(id)}?post=1#linkedin`,
  organizeShortPost: (id: string) => `${messagesPath(id)}?post=short#short-post`,
  organizeMessage: (id: string | null, messageId: string, page = 1) =>
    `${messagesPath(id)}/${encodePart(messageId)}${queryString({ page })}`,
  organizeMessageWithWaitlist: (id: string, messageId: string) =>
    `${messagesPath(id)}/${encodePart(messageId)}?waitlist=1`,
  organizeDoor: (id: string, guest?: string) => `/organize/events/${encodePart(id)}/door${queryString({ guest })}`,
  organizeModerators: (id: string) => `/organize/events/${encodePart(id)}/moderators`,
  organizeEdit: (id: string) => `/organize/events/${encodePart(id)}/edit`,
  organizeCancel: (id: string) => `/organize/events/${encodePart(id)}/cancel`,
  organizeAnnounce: (id: string) => `/organize/events/${encodePart(id)}/announce`,
  organizeNewTopics: (id: string) => `/organize/events/${encodePart(id)}/announce?topics=new#new-topics`,
  organizeSendTopics: (id: string) => `/organize/events/${encodePart(id)}/send-topics`,
  organizeThankYou: (id: string) => `/organize/events/${encodePart(id)}/notes/thank-you`,
  organizeNotes: (id: string) => `/organize/events/${encodePart(id)}/notes`,
  organizeNotesEditor: (id: string) => `/organize/events/${encodePart(id)}/notes?edit=1`,
  organizeNotesTopic: (id: string, topicId: string) =>
    `/organize/events/${encodePart(id)}/notes?topic=${encodePart(topicId)}#topic-${encodePart(topicId)}-markdown`,
  organizeSiteAccess: () => '/organize/settings#site-access',
  organizeRecap: (id: string) => `/organize/events/${encodePart(id)}/notes?post=1#linkedin`,
  localMail: () => '/local/mail',
  localSignIn: (role: 'organizer' | 'member') => `/local/sign-in/${role}`,
  api: {
    document: () => '/api/openapi.json',
    resourcesAt: (url: string) => `/api/resources?url=${encodePart(url.toWellFormed())}`,
    event: (slug: string) => `/api/events/${encodePart(slug)}`,
    rsvps: (slug: string) => `/api/events/${encodePart(slug)}/rsvps`,
    rsvpCode: (slug: string) => `/api/events/${encodePart(slug)}/rsvps/code`,
    rememberedRsvpLink: (slug: string) => `/api/events/${encodePart(slug)}/rsvps/my-link`,
    rsvpLink: (slug: string) => `/api/events/${encodePart(slug)}/rsvps/link`,
    forgetSeat: (slug: string) => `/api/events/${encodePart(slug)}/rsvps/forget`,
    feedback: (token: string) => `/api/feedback/${encodePart(token)}`,
    rsvp: (token: string) => `/api/rsvps/${encodePart(token)}`,
    invitation: (token: string) => `/api/invitations/${encodePart(token)}`,
    invitationTopic: (token: string) => `/api/invitations/${encodePart(token)}/topic`,
    declineInvitation: (token: string) => `/api/invitations/${encodePart(token)}/decline`,
    futureEvents: (token: string) => `/api/future-events/${encodePart(token)}`,
    join: (token: string) => `/api/join/${encodePart(token)}`,
    reports: () => '/api/reports',
    addressChange: () => '/api/address-changes',
    ownData: () => '/api/own-data',
    export: () => '/api/organize/export',
    offers: () => '/api/offers',
    offer: (token: string) => `/api/offers/${encodePart(token)}`,
    import: () => '/api/organize/import',
    peopleSuggestions: (typed: string) => `/api/organize/people/suggestions${queryString({ q: typed })}`,
    subscriptions: () => '/api/subscriptions',
    stillMeeting: (token: string) => `/api/still-meeting/${encodePart(token)}`,
    undoSeries: (token: string) => `/api/undo-series/${encodePart(token)}`,
    rejoinSeries: (token: string) => `/api/rejoin-series/${encodePart(token)}`,
    notesRequests: (slug: string) => `/api/events/${encodePart(slug)}/notes-requests`,
    notesRequest: (token: string) => `/api/notes-requests/${encodePart(token)}`,
    checkIn: (eventId: string) => `/api/organize/events/${encodePart(eventId)}/check-in`,
    walkIns: (eventId: string) => `/api/organize/events/${encodePart(eventId)}/walk-ins`,
    guestsFile: (eventId: string, format?: 'xlsx', show?: string) =>
      `/api/organize/events/${encodePart(eventId)}/guests/export${queryString({ format, columns: 'short', show })}`,
    stopSeries: (token: string) => `/api/stop-series/${encodePart(token)}`,
    subscription: (token: string) => `/api/subscriptions/${encodePart(token)}`,
    reminders: (token: string) => `/api/reminders/${encodePart(token)}`,
    unsubscribe: (token: string) => `/api/unsubscribe/${encodePart(token)}`,
    signIn: () => '/api/sign-in',
    signInCode: () => '/api/sign-in/code',
    signInLink: () => '/api/sign-in/link',
    signInWith: (provider: string) => `/api/auth/signin/${encodePart(provider)}`,
    localSignIn: () => '/api/local/sign-in',
    board: (id: string) => `/api/boards/${encodePart(id)}`,
    boardStream: (id: string, params: { since?: string | null; as?: 'public' | undefined } = {}) =>
      `/api/boards/${encodePart(id)}/stream${queryString(params)}`,
    boardCommands: (id: string) => `/api/boards/${encodePart(id)}/commands`,
    boardSimilar: (id: string, typed: string) => `/api/boards/${encodePart(id)}/similar${queryString({ q: typed })}`,
    boardExport: (id: string, format: 'md' | 'csv' | 'json') => `/api/boards/${encodePart(id)}/export?format=${format}`,
    boardEarlier: (id: string) => `/api/boards/${encodePart(id)}/earlier`,
    leftOverTopics: (id: string) => `/api/organize/events/${encodePart(id)}/left-over-topics`,
    boardParticipants: (id: string) => `/api/boards/${encodePart(id)}/participants`,
    boardLeave: (id: string) => `/api/boards/${encodePart(id)}/leave`,
    search: (typed: string) => `/api/search${queryString({ q: typed })}`,
    time: () => '/api/time',
    theme: () => '/api/theme',
    signOut: () => '/api/sign-out',
  },
}
