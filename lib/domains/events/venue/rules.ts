import { fold } from '#lib/text/unicode'

// Not translated in this file: what organizers type in the site's languages, in lower case and without accents.

const undecided = [
  't ?b ?[acd](?: tb[acd])?|n a|n n|unknown|undecided|pending|(?:coming )?soon|to follow|to come',
  '(?:to be|will be|not yet|not) (?:announced|determined|decided|confirmed|defined|advised|arranged|known|set)',
  'wird (?:noch )?(?:bekannt ?gegeben|festgelegt|mitgeteilt|angekundigt|gesucht)|steht noch nicht fest',
  'folgt|offen|unbekannt|unklar|nicht bekannt|demnachst',
  '(?:por|a|sin|pendiente de) (?:confirmar|determinar|definir|anunciar|decidir|combinar)',
  'se (?:anunciara|confirmara)|pendiente|proximamente',
  'a (?:confirmer|determiner|preciser|annoncer|venir)|sera (?:annonce|communique|precise)e?|bientot',
  '(?:a ser|sera) (?:definid|anunciad|confirmad|divulgad)[oa]|em breve|indefinido',
].join('|')

const wordsForPlace =
  'location|venue|place|address|ort|veranstaltungsort|treffpunkt|adresse|lugar|ubicacion|sede|direccion|lieu|local|endereco'
const wordsForRoom = 'room|details|raum|sala|salle'
const fillers =
  'the|is|exact|still|yet|soon|later|shortly|der|genauer?|noch|bald|el|la|aun|pronto|proximamente|le|l|ulterieurement|prochainement|o|ainda|em breve'

/** Matches a text that only says that something is undecided, perhaps with an area, as in "venue TBA in Oakland". */
function onlyUndecided(nouns: string): RegExp {
  const other = `(?:${nouns}|${fillers})`
  return new RegExp(`^(?:${other} )*(?:${undecided})(?: ${other})*(?: (?:in|near|bei|en|em) .+)?$`)
}

const placeUndecided = onlyUndecided(wordsForPlace)
const placeOrRoomUndecided = onlyUndecided(`${wordsForPlace}|${wordsForRoom}`)
const namesPlace = new RegExp(`\\b(?:${wordsForPlace})\\b`)

/** The parts of a place between commas, brackets and dashes, each as plain words. */
function partsOf(place: string): string[] {
  return fold(place)
    .split(/[,;()]| [-–—] /)
    .map((part) => part.replace(/[^\p{L}\p{N}]+/gu, ' ').trim())
    .filter(Boolean)
}

/** Whether a place only says that it isn't known yet, such as "TBA" or "?". A map would search for those words. */
export function isPlaceUndecided(place: string): boolean {
  const parts = partsOf(place)
  const [name, ...rest] = parts
  if (!name || placeOrRoomUndecided.test(parts.join(' '))) return true

  const hasHouseNumber = rest.some((part) => /\d/.test(part))
  if (placeUndecided.test(name)) return !hasHouseNumber

  // After a name, a bare "TBC" or "room TBA" leaves a place that can be found. "Oakland, venue TBA" doesn't.
  return !/\d/.test(place) && rest.some((part) => namesPlace.test(part) && placeUndecided.test(part))
}
