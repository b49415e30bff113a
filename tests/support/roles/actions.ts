import type { Cells, Sent } from '#tests/support/roles/roles'

/**
 * `plain` actions take only the form; others also take the previous state. `uncounted` ones have no rate limit, because they
 * end something of the person's own.
 */
type Row = { cells: Cells; send?: Sent; plain?: true; uncounted?: true }

//                      visitor       guest         attendee        member          elsewhere       moderator       organizer
const organizersOnly = 'organizers-only'.concat(' organizers-only'.repeat(5), ' done')
const noMatch = organizersOnly.replace('done', 'no-such-match')
const ownModerator = 'not-your-notes not-your-notes not-your-notes not-your-notes not-your-notes done done'
const signedIn = 'sign-in-first sign-in-first done done done done done'
const writers = 'sign-in-first sign-in-first not-your-notes not-your-notes not-your-notes done done'
const anybody = 'done'

const typing: Sent = ({ event: { id }, unknown }) => {
  return { textKind: 'notes', textId: id, formId: unknown, revision: '0', markdown: 'Words.', typed: 'Wor' }
}
const event: Sent = ({ event: { id } }) => ({ id })
const withoutRole = `sign-in-first sign-in-first ${'no-such-role '.repeat(5)}`
const speaker: Sent = ({ event: { id, slug } }) => ({ eventId: id, slug, role: 'speaker' })
const details: Sent = ({ event: { title } }) => ({
  title,
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'Europe/Berlin',
  mode: 'online',
})
const seriesDetails: Sent = (world, role) => {
  const { date = '', ...same } = details(world, role)
  return { ...same, from: date, repeat: 'second', weekday: 'TH', ahead: '1', publishes: 'false' }
}
const settings: Sent = ({ site }) => ({ ...site, timeZone: 'America/Los_Angeles' })

/** Every server action by its file under app/ and its name, with the result for each role. */
export const actionRows: Readonly<Record<string, Row>> = {
  '(account)/settings/actions.ts saveProfileForm': {
    cells: signedIn,
    send: () => ({ name: 'A new name', timeZone: '' }),
  },
  '(account)/settings/actions.ts leaveEverywhere': { cells: anybody, plain: true, uncounted: true },
  '(account)/settings/actions.ts askForAddress': {
    cells: signedIn,
    send: ({ unknown }) => ({ email: `${unknown}@example.org` }),
  },
  '(account)/settings/actions.ts askForAddressAgain': {
    cells: signedIn,
    send: ({ unknown }) => ({ email: `${unknown}@example.org` }),
  },
  '(account)/settings/actions.ts switchInvitations': { cells: signedIn, send: () => ({ to: 'on' }) },
  '(account)/settings/actions.ts switchStoppedSeries': {
    cells: signedIn,
    send: ({ series }) => ({ seriesId: series, action: 'undo' }),
  },
  '(account)/settings/actions.ts switchRegular': {
    cells: signedIn,
    send: ({ series }) => ({ seriesId: series, to: 'off' }),
  },
  '(account)/settings/actions.ts switchReminders': { cells: signedIn, send: () => ({ to: 'on' }) },
  '(account)/settings/actions.ts switchAlwaysNamed': { cells: signedIn, send: () => ({ to: 'off' }) },
  '(account)/settings/actions.ts switchFindable': { cells: signedIn, send: () => ({ to: 'off' }) },
  '(account)/settings/actions.ts replaceCalendar': { cells: signedIn, send: () => ({}) },
  '(account)/settings/actions.ts callOffAddress': { cells: anybody, plain: true, uncounted: true },
  '(account)/settings/actions.ts endOneSession': {
    cells: anybody,
    send: ({ unknown }) => ({ sessionId: unknown }),
    plain: true,
    uncounted: true,
  },
  '(account)/settings/actions.ts endTheOthers': { cells: anybody, plain: true, uncounted: true },
  '(account)/settings/delete/actions.ts deleteMe': {
    cells: 'sign-in-first sign-in-first done done done done still-organizer',
    send: ({ personIds }, role) => ({ email: `${personIds[role]}@example.org` }),
  },
  '(site)/events/[slug]/actions.ts saveSeat': {
    cells: 'sign-in sign-in done done done done done',
    send: ({ event: { id, slug } }) => ({ eventId: id, slug }),
    plain: true,
  },
  '(site)/events/[slug]/actions.ts cancelSeat': {
    cells: 'sign-in sign-in done done done done done',
    send: ({ event: { id, slug } }) => ({ eventId: id, slug }),
    plain: true,
  },
  '(site)/events/[slug]/actions.ts undoCancel': {
    cells: 'sign-in sign-in done done done done done',
    send: ({ event: { id, slug } }) => ({ eventId: id, slug }),
    plain: true,
  },
  '(site)/events/[slug]/actions.ts claim': { cells: signedIn, send: speaker },
  '(site)/events/[slug]/actions.ts giveBack': { cells: signedIn, send: speaker },
  '(site)/events/[slug]/actions.ts showName': { cells: withoutRole, send: speaker },
  '(site)/notes/[slug]/actions.ts claim': { cells: signedIn, send: speaker },
  '(account)/invitation/[token]/actions.ts giveBack': { cells: signedIn, send: speaker },
  '(site)/notes/[slug]/actions.ts giveBack': { cells: signedIn, send: speaker },
  '(site)/notes/[slug]/actions.ts showName': { cells: withoutRole, send: speaker },
  '(site)/events/[slug]/actions.ts publishDraft': { cells: organizersOnly, send: ({ draft: { id } }) => ({ id }) },
  'organize/integrations/actions.ts makeToken': { cells: organizersOnly, send: () => ({ name: 'A row of roles' }) },
  'organize/integrations/actions.ts revokeToken': { cells: organizersOnly, send: ({ unknown }) => ({ id: unknown }) },
  // Refused for organizers too, so that the site sends nothing.
  'organize/integrations/actions.ts addHook': {
    cells: `${'organizers-only '.repeat(6)} not-public`,
    send: () => ({ url: 'http://127.0.0.1/', 'event.published': 'on' }),
  },
  'organize/integrations/actions.ts removeHook': { cells: organizersOnly, send: ({ unknown }) => ({ id: unknown }) },
  'organize/integrations/actions.ts testHook': {
    cells: `${'organizers-only '.repeat(6)} no-such-webhook`,
    send: ({ unknown }) => ({ id: unknown }),
  },
  'organize/integrations/actions.ts resendMessage': {
    cells: `${'organizers-only '.repeat(6)} not-failed`,
    send: ({ unknown }) => ({ id: unknown }),
  },
  'organize/events/new/actions.ts saveNewEvent': { cells: organizersOnly, send: details },
  'organize/series/new/actions.ts saveNewSeries': { cells: organizersOnly, send: seriesDetails },
  'organize/series/[id]/actions.ts saveSeries': {
    cells: organizersOnly,
    send: (world, role) => ({ ...seriesDetails(world, role), id: world.series, revision: '0' }),
  },
  'organize/series/[id]/actions.ts publish': { cells: organizersOnly, send: ({ series }) => ({ id: series }) },
  'organize/series/[id]/actions.ts renumber': { cells: organizersOnly, send: ({ series }) => ({ id: series }) },
  'organize/series/[id]/actions.ts takeBreak': { cells: organizersOnly, send: ({ series }) => ({ id: series }) },
  'organize/series/[id]/actions.ts resume': { cells: organizersOnly, send: ({ series }) => ({ id: series }) },
  'organize/actions.ts answerQuestion': {
    cells: organizersOnly,
    send: ({ series }) => ({ id: series, answer: 'carry-on' }),
  },
  'organize/series/[id]/actions.ts end': {
    cells: organizersOnly,
    send: ({ series }) => ({ id: series, reason: 'A break.' }),
  },
  'organize/series/[id]/actions.ts remove': { cells: organizersOnly, send: ({ series }) => ({ id: series }) },
  'organize/events/[id]/actions.ts remove': {
    cells: `${'organizers-only '.repeat(6)} not-a-draft`,
    send: ({ other: { id } }) => ({ id }),
  },
  'organize/series/[id]/actions.ts skip': {
    cells: organizersOnly,
    send: ({ series }) => ({ id: series, date: '2099-07-09' }),
  },
  'organize/series/[id]/actions.ts restore': {
    cells: organizersOnly,
    send: ({ series }) => ({ id: series, date: '2099-07-09' }),
  },
  'organize/events/[id]/edit/actions.ts saveEvent': {
    cells: 'sign-in-first sign-in-first organizers-only organizers-only organizers-only organizers-only done',
    send: (world, role) => ({ ...details(world, role), id: world.event.id, revision: '0' }),
  },
  '(site)/resources/actions.ts chooseReading': {
    cells: organizersOnly.replace('done', 'no-such-event'),
    send: ({ resource, unknown }) => ({ id: unknown, revision: '0', reading: resource }),
  },
  'organize/events/[id]/door/actions.ts tick': {
    cells: 'sign-in-first sign-in-first organizers-only organizers-only organizers-only done done',
    send: ({ event: { id }, personIds }) => ({ id, personId: personIds.attendee ?? '', came: 'true' }),
  },
  'organize/events/[id]/door/actions.ts approveAtCheckIn': {
    cells: organizersOnly,
    send: ({ event: { id }, unknown }) => ({ id, personId: unknown }),
  },
  'organize/events/[id]/guests/actions.ts add': {
    cells: organizersOnly,
    send: ({ event: { id } }) => ({ id, name: 'Ana', email: 'a-guest-by-api@example.org' }),
  },
  'organize/events/[id]/guests/actions.ts remove': {
    cells: organizersOnly,
    send: ({ event: { id }, personIds }) => ({ id, personId: personIds.attendee ?? '' }),
  },
  'organize/events/[id]/actions.ts publish': { cells: organizersOnly, send: ({ draft: { id } }) => ({ id }) },
  'organize/events/[id]/actions.ts withdraw': { cells: organizersOnly, send: ({ other: { id } }) => ({ id }) },
  'organize/events/[id]/actions.ts restore': { cells: organizersOnly, send: ({ cancelled: { id } }) => ({ id }) },
  'organize/events/[id]/cancel/actions.ts cancel': {
    cells: organizersOnly,
    send: (world, role) => ({ ...event(world, role), reason: 'The room is gone.' }),
  },
  'organize/events/[id]/actions.ts changeLeftOver': {
    cells: `${'not-moderator '.repeat(5)} no-such-earlier-topic no-such-earlier-topic`,
    send: ({ event: { id }, unknown }) => ({ id, action: 'drop', fromBoardId: unknown, fromTopicId: unknown }),
  },
  'actions.ts checkOff': {
    cells: `${'not-your-notes '.repeat(4)} no-such-action no-such-action no-such-action`,
    send: ({ noted: { id } }) => ({ eventId: id, text: 'Measure it', done: 'true' }),
  },
  'organize/message-actions.ts write': {
    cells: organizersOnly,
    send: ({ event: { id }, unknown }) => ({ id: unknown, eventId: id, subject: 'Hello', markdown: 'See you.' }),
  },
  'organize/message-actions.ts takeOff': {
    cells: 'organizers-only'.concat(' organizers-only'.repeat(5), ' no-such-message'),
    send: ({ event: { id } }) => ({ id, eventId: id }),
  },
  'organize/message-actions.ts stop': {
    cells: 'organizers-only'.concat(' organizers-only'.repeat(5), ' no-such-message'),
    send: ({ event: { id } }) => ({ id, eventId: id }),
  },
  'organize/message-actions.ts deleteDraft': {
    cells: organizersOnly,
    send: ({ event: { id } }) => ({ id, eventId: id }),
  },
  'organize/message-actions.ts stopWaiting': {
    cells: 'organizers-only'.concat(' organizers-only'.repeat(5), ' no-such-message'),
    send: ({ event: { id } }) => ({ id, eventId: id }),
  },
  'organize/events/[id]/messages/actions.ts remind': {
    cells: organizersOnly,
    send: ({ event: { id } }) => ({ id, reminder: 'week', to: 'off' }),
  },
  'organize/events/[id]/announce/actions.ts acceptTopics': {
    cells: organizersOnly,
    send: ({ event: { id } }) => ({ id, topics: '' }),
  },
  'organize/events/[id]/send-topics/actions.ts sendTopics': {
    // The event is years ahead. tests/site/events/invitation.test.ts sends them.
    cells: organizersOnly.replace('done', 'not-offered'),
    send: ({ event: { id } }) => ({ id, topics: '' }),
  },
  'organize/events/[id]/announce/actions.ts announce': { cells: organizersOnly, send: event },
  'organize/guest-actions.ts approve': {
    cells: organizersOnly,
    send: ({ event: { id }, unknown }) => ({ id, personId: unknown }),
  },
  'organize/events/[id]/guests/actions.ts seat': {
    cells: organizersOnly,
    send: ({ event: { id }, unknown }) => ({ id, personId: unknown }),
  },
  'organize/events/[id]/guests/actions.ts decline': {
    cells: organizersOnly,
    send: ({ event: { id }, unknown }) => ({ id, personId: unknown }),
  },
  'organize/events/[id]/moderators/actions.ts assign': {
    cells: organizersOnly,
    send: ({ event: { id }, bystander: { email } }) => ({ id, email }),
  },
  'organize/events/[id]/moderators/actions.ts uninvite': {
    cells: organizersOnly,
    send: ({ event: { id }, bystander: { email } }) => ({ id, email }),
  },
  'organize/events/[id]/moderators/actions.ts remove': {
    cells: organizersOnly,
    send: ({ event: { id }, moderatorId }) => ({ id, personId: moderatorId }),
  },
  'organize/events/[id]/notes/actions.ts begin': { cells: ownModerator, send: ({ past: { id } }) => ({ eventId: id }) },
  'organize/events/[id]/notes/actions.ts closeBoard': {
    cells: ownModerator.replaceAll('not-your-notes', 'not-moderator'),
    send: ({ past: { id } }) => ({ eventId: id }),
  },
  'organize/events/[id]/notes/actions.ts emailReaders': {
    cells: organizersOnly,
    send: ({ noted: { id } }) => ({ eventId: id }),
  },
  'organize/events/[id]/notes/actions.ts sendNewLink': {
    cells: organizersOnly,
    send: ({ noted: { id } }) => ({ eventId: id }),
  },
  'organize/events/[id]/notes/actions.ts publishOrShare': {
    cells: writers.replace('done done', 'organizers-only done'),
    send: ({ event: { id } }) => ({ eventId: id, revision: '0', intent: 'share' }),
  },
  'organize/events/[id]/notes/actions.ts unpublish': {
    cells: organizersOnly.replaceAll('organizers-only', 'not-your-notes'),
    send: ({ noted: { id } }) => ({ eventId: id }),
  },
  'organize/events/[id]/notes/actions.ts sendNow': {
    cells: organizersOnly,
    send: ({ noted: { id } }) => ({ eventId: id }),
  },
  'organize/events/[id]/notes/actions.ts stopSharing': {
    cells: organizersOnly,
    send: ({ event: { id } }) => ({ eventId: id }),
  },
  'organize/events/[id]/notes/actions.ts removeUnpublishable': {
    cells: ownModerator,
    send: ({ event: { id } }) => ({ eventId: id }),
  },
  'organize/events/[id]/notes/actions.ts writeNotes': {
    cells: ownModerator,
    send: ({ event: { id } }) => ({ eventId: id, revision: '0', markdown: 'Words.', intent: 'save' }),
  },
  'organize/events/[id]/notes/actions.ts writeTopic': {
    cells: ownModerator.replaceAll('done', 'topic-gone'),
    send: ({ event: { id } }) => ({
      eventId: id,
      topicId: 'gone',
      seen: 'draft',
      kind: 'takeaway',
      takeaway: 'Words.',
    }),
  },
  'organize/events/[id]/notes/actions.ts addLink': {
    cells: organizersOnly.replace('done', 'no-such-suggestion'),
    send: ({ noted: { id } }) => ({ eventId: id, url: 'https://example.org/in-no-notes' }),
  },
  'organize/editor-actions.ts autosave': { cells: writers, send: typing, plain: true },
  'organize/editor-actions.ts preview': { cells: writers, send: typing, plain: true },
  'organize/editor-actions.ts findLinks': { cells: writers, send: typing, plain: true },
  'organize/editor-actions.ts upload': { cells: writers.replaceAll('done', 'no-picture'), send: typing, plain: true },
  'organize/reports/actions.ts saveReport': {
    cells: organizersOnly,
    send: ({ report }) => ({ id: report, revision: '0', note: 'Seen.', state: 'closed' }),
  },
  'organize/offers/[id]/actions.ts answer': {
    cells: organizersOnly,
    send: ({ offer }) => ({ id: offer, text: 'Gladly.' }),
  },
  'organize/offers/[id]/actions.ts change': {
    cells: organizersOnly,
    send: ({ offer }) => ({ id: offer, state: 'done' }),
  },
  'organize/offers/[id]/actions.ts plan': {
    cells: organizersOnly,
    send: ({ offer, event: { id } }) => ({ id: offer, eventId: id }),
  },
  'organize/offers/[id]/actions.ts publish': {
    cells: organizersOnly.replace('done', 'no-talk-wanted'),
    send: ({ offer }) => ({ id: offer, topic: 'Clocks', intent: 'publish' }),
  },
  'organize/offers/[id]/actions.ts addWithRow': {
    cells: organizersOnly.replace('done', 'talk-not-planned'),
    send: ({ offer }) => ({ id: offer }),
  },
  'organize/offers/[id]/actions.ts note': {
    cells: organizersOnly,
    send: ({ offer }) => ({ id: offer, text: 'She has a key.' }),
  },
  'organize/offers/[id]/actions.ts deleteNote': {
    cells: organizersOnly,
    send: ({ offer, unknown }) => ({ id: offer, noteId: unknown }),
  },
  'organize/offers/[id]/actions.ts match': {
    cells: noMatch,
    send: ({ offer, unknown }) => ({ id: offer, learnId: offer, explainId: unknown }),
  },
  'organize/offers/actions.ts match': {
    cells: noMatch,
    send: ({ offer, unknown }) => ({ learnId: offer, explainId: unknown }),
  },
  'organize/offers/actions.ts move': {
    cells: organizersOnly,
    send: ({ offer }) => ({ id: offer, state: 'talking', shown: 'new' }),
  },
  '(site)/suggest/actions.ts suggest': {
    cells: signedIn,
    send: () => ({ url: 'https://example.org/aside', title: 'A row of roles', kind: 'talk' }),
  },
  '(site)/suggest/actions.ts addLink': {
    cells: organizersOnly,
    send: () => ({ url: 'https://example.org/added', title: 'A link of roles', kind: 'talk' }),
  },
  'organize/library/suggestions/actions.ts addFromNotes': {
    cells: organizersOnly.replace('done', 'no-such-suggestion'),
    send: ({ unknown }) => ({ url: `https://example.org/${unknown}` }),
  },
  'organize/library/tags/[tag]/actions.ts removeTag': {
    cells: organizersOnly.replace('done', 'no-such-tag'),
    send: ({ unknown }) => ({ tag: unknown, revision: '0' }),
  },
  'organize/library/suggestions/actions.ts approve': {
    cells: organizersOnly.replace('done', 'no-such-suggestion'),
    send: ({ unknown }) => ({ id: unknown }),
  },
  'organize/library/suggestions/actions.ts decideFolder': {
    cells: organizersOnly.replace('done', 'no-such-suggestion'),
    send: () => ({ folder: 'Unknown', count: '1', decision: 'approve' }),
  },
  // Starting it would visit the sample's links on other sites.
  'organize/library/dead-links/actions.ts switchCheck': { cells: organizersOnly, send: () => ({ to: 'stop' }) },
  'organize/library/tags/[tag]/actions.ts writeTag': {
    cells: organizersOnly.replace('done', 'no-such-tag'),
    send: ({ unknown }) => ({ tag: unknown, revision: '0' }),
  },
  'organize/library/resources/[id]/actions.ts mergeInto': {
    cells: organizersOnly.replace('done', 'no-such-resource'),
    send: ({ resource, unknown }) => ({ id: resource, into: unknown }),
  },
  'organize/library/suggestions/actions.ts setAside': {
    cells: organizersOnly,
    send: () => ({ url: 'https://example.org/aside' }),
  },
  'organize/library/resources/[id]/actions.ts writeResource': {
    cells: organizersOnly,
    send: ({ resource }) => ({ id: resource, title: 'A row of roles', kind: 'talk', line: 'Good.' }),
  },
  'organize/library/actions.ts tidy': {
    cells: organizersOnly,
    send: ({ resource }) => ({ [resource]: 'on', tags: 'roles' }),
  },
  'organize/library/resources/[id]/actions.ts takeAway': {
    cells: organizersOnly,
    send: ({ resource }) => ({ id: resource }),
  },
  'organize/library/entries/[id]/actions.ts writeEntry': {
    cells: organizersOnly,
    send: ({ draftEntry }) => ({
      id: draftEntry.id,
      revision: '0',
      kind: 'article',
      title: 'A row of roles',
      description: 'Good.',
      day: '2024-01-10',
      markdown: 'Words.',
      intent: 'publish',
    }),
  },
  'organize/people/actions.ts withdraw': {
    cells: organizersOnly,
    send: ({ unknown }) => ({ email: `${unknown}@example.org` }),
  },
  'organize/people/actions.ts block': {
    cells: organizersOnly,
    send: ({ unknown }) => ({ email: `blocked-${unknown}@example.org` }),
  },
  'organize/people/actions.ts unblock': {
    cells: organizersOnly.replace('done', 'not-blocked'),
    send: ({ unknown }) => ({ email: `${unknown}@example.org` }),
  },
  'organize/people/new/actions.ts add': {
    cells: organizersOnly,
    send: ({ unknown }) => ({ email: `added-${unknown}@example.org`, consent: 'agreed', source: 'A chat' }),
  },
  'organize/people/actions.ts add': {
    cells: organizersOnly,
    send: ({ unknown }) => ({ email: `${unknown}@example.org`, name: 'Noor' }),
  },
  'organize/people/[id]/actions.ts changeRole': {
    cells: organizersOnly,
    send: ({ bystander: { id } }) => ({ personId: id, role: 'organizer' }),
  },
  'organize/people/[id]/actions.ts stepDown': {
    cells: organizersOnly,
    send: ({ bystander: { id }, unknown }) => ({ personId: id, successorId: unknown, hosts: '', revision: '0' }),
  },
  'organize/people/[id]/actions.ts removeSubscription': {
    cells: organizersOnly,
    send: ({ unknown }) => ({ id: unknown }),
  },
  'organize/people/[id]/actions.ts endRegular': {
    cells: organizersOnly,
    send: ({ bystander: { id }, series }) => ({ personId: id, seriesId: series }),
  },
  'organize/people/[id]/actions.ts changeName': {
    cells: organizersOnly,
    send: ({ bystander: { id } }) => ({ personId: id, name: 'hidden' }),
  },
  'organize/people/[id]/actions.ts correctName': {
    cells: organizersOnly,
    send: ({ bystander: { id } }) => ({ id, name: 'Corrected Name' }),
  },
  'organize/people/[id]/actions.ts changeTags': {
    cells: organizersOnly,
    send: ({ bystander: { id } }) => ({ personId: id, tags: 'speaker' }),
  },
  'organize/people/[id]/erase/actions.ts forget': {
    cells: organizersOnly,
    send: ({ bystander: { id, email } }) => ({ personId: id, email }),
  },
  'organize/people/[id]/actions.ts remove': {
    cells: organizersOnly,
    send: ({ bystander: { id } }) => ({ personId: id, to: 'removed' }),
  },
  'organize/mail/actions.ts again': { cells: organizersOnly, send: ({ mail }) => ({ mailId: mail }) },
  'organize/mail/actions.ts allAgain': { cells: organizersOnly },
  'organize/mail/actions.ts allow': {
    cells: organizersOnly,
    send: ({ unknown }) => ({ email: `${unknown}@example.org` }),
  },
  'organize/mail-limit-actions.ts saveLimit': { cells: organizersOnly, send: () => ({ intent: 'no-limit' }) },
  'organize/mail-limit-actions.ts saveLimitForNotes': { cells: organizersOnly, send: () => ({ intent: 'no-limit' }) },
  'organize/mail/actions.ts switchReminder': { cells: organizersOnly, send: () => ({ reminder: 'week', to: 'on' }) },
  'organize/mail/actions.ts tryNow': { cells: organizersOnly },
  'organize/mail/actions.ts tryOut': { cells: organizersOnly },
  // A valid form would replace the shared site. tests/integration/sample/community-setup.test.ts checks who may send one.
  '(site)/welcome/actions.ts start': { cells: 'invalid' },
  '(site)/welcome/actions.ts chooseLanguage': { cells: 'invalid' },
  'organize/actions.ts hideChecklist': { cells: organizersOnly },
  'organize/settings/actions.ts saveSettings': { cells: organizersOnly, send: settings },
}
