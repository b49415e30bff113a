const setOf = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/))

/** Name particles and titles, which don't identify a person. */
export const nameParticles = setOf('and da de del der di do dr el jr la le mr mrs ms of sr the van von')

/**
 * Ordinary English words that are also names, or that guests type as a name. The check for attendees' names in notes
 * flags these only where they are used as a name. Other names are flagged everywhere, so gaps here cause false alarms.
 */
export const commonWords = setOf(`
  ace admin alpha amber an angel anonymous apple april archer art ash august autumn baker ball banks bar barber bay bear bell
  berry best bill bird bishop black blue bond book booth branch bridge bridges brook brooks brown buck bud buddy bush butler
  can carpenter case cash chance chase cherry chip christian chuck church clay cliff cloud coffee cook crystal
  curry dale dash data dawn day dean deep dev don dot drew duke earl east eve faith fan field fields fisher flint ford forest fox
  frank free friend frost gates gay gene glass go gold good grace grant gray green grey guest guy hall hand hardy harmony hash
  hazel he head heath her hill holly hope host house hung hunt hunter in iris ivy jack jade job jobs joy june
  just key king kit knight lake lamb lance lane law light lily link little lock long love low ma major man march mark marks
  mason master mat max may me meadow member miles min mock moderator moon more my new newt nick no noble norm north not oak olive
  on organizer page park parks pat patience pearl penny ping piper pool pop porter post power powers price prince rain ram
  ran ray read reed rice rich river rob robin rock rod roman root rose ruby rush rust rusty sage said sandy scout sharp shell short
  sky small smart snow so song soon spring star sterling still stone storm strong sue summer sun sunny swift tab tan tea team test
  to user van victor violet wade walker wall ward warren waters way weaver web weeks wells west white will win winter wise wolf
  won wood woods woo you young`)
