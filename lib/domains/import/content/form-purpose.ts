/** A link's words, and the text on each side of it. */
type LinkInText = { before: string; words: string; after: string }

const questionOfInterest = /\b(?:want|like|interested|möchte\w*|willst)\b.*\?/i
const mailingList =
  /\b(?:e?mail(?:ing)?[ -]?list|newsletter|subscribe|notified|(?:e?mail)?verteiler|liste de diffusion|lista de (?:correo|e-?mails))/i
// "We invite you to rate us" is only a polite request.
const invitation =
  /\b(?:invitations?|invite[sd]?(?! (?:\w+ )?to (?!the |our |all |each |every |future |upcoming |events|meet))|einladung(?:en)?|eingeladen (?:zu )?werden|invitaci(?:ón|ones)|convites?)\b/i
const otherPurpose =
  /\b(?:speak|present|propos|suggest|nominat|submissions|volunteer|sponsor|feedback|survey|slack|discord|unsubscribe|leave (?:the|our)|(?:a|your) talk|vortrag|vorschl|umfrage|ab(?:zu)?melden|abbestell)/i
/** What the emails tell of, which is not what the form is for. */
const subjectOfEmails =
  /\b(?:hear|notified|updates|news) (?:of|about|on) [\w ]+|\b(?:to|for) (?:our|the|all|future|upcoming) (?:\w+ )?(?:presentations|speaker (?:series|events))/i

/** Whether the sentence that links to a form says that it is for getting invitations. */
export function isFormForInvitations(link: LinkInText): boolean {
  const sentence = sentenceAround(link)
  return (
    (mailingList.test(sentence) || invitation.test(sentence)) &&
    !otherPurpose.test(sentence.replace(subjectOfEmails, ''))
  )
}

const sentencesOf = (text: string) => text.split(/(?<=[.!?][*_]{0,3}) |\n/)

/** The link's sentence, with a question such as "Want to speak?" or a label such as "Mailing list:" before it. */
function sentenceAround({ before, words, after }: LinkInText): string {
  const earlier = sentencesOf(before.replace(/:[*_\\]*\n+$/, ': '))
  const start = earlier.slice(questionOfInterest.test(earlier.at(-2) ?? '') ? -2 : -1).join(' ')
  return `${start}${words}${sentencesOf(after)[0]}`
}
