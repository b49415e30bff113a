import { fold } from '#lib/text/unicode'

// The current names of zones that browsers and Node still list under a former name.
const formerZones: Readonly<Record<string, string>> = {
  'Africa/Asmera': 'Africa/Asmara',
  'America/Buenos_Aires': 'America/Argentina/Buenos_Aires',
  'America/Catamarca': 'America/Argentina/Catamarca',
  'America/Coral_Harbour': 'America/Atikokan',
  'America/Cordoba': 'America/Argentina/Cordoba',
  'America/Godthab': 'America/Nuuk',
  'America/Indianapolis': 'America/Indiana/Indianapolis',
  'America/Jujuy': 'America/Argentina/Jujuy',
  'America/Louisville': 'America/Kentucky/Louisville',
  'America/Mendoza': 'America/Argentina/Mendoza',
  'Asia/Ashkhabad': 'Asia/Ashgabat',
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Dacca': 'Asia/Dhaka',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Macao': 'Asia/Macau',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Asia/Thimbu': 'Asia/Thimphu',
  'Asia/Ujung_Pandang': 'Asia/Makassar',
  'Asia/Ulan_Bator': 'Asia/Ulaanbaatar',
  'Atlantic/Faeroe': 'Atlantic/Faroe',
  'Europe/Kiev': 'Europe/Kyiv',
  'Pacific/Enderbury': 'Pacific/Kanton',
  'Pacific/Ponape': 'Pacific/Pohnpei',
  'Pacific/Truk': 'Pacific/Chuuk',
}

/** Today's name of a time zone: "Europe/Kyiv" for "Europe/Kiev". */
export function currentZoneName(timeZone: string): string {
  return formerZones[timeZone] ?? timeZone
}

// Not translated: names. Those of zones are ASCII, so they lack these accents.
const accentedCities = `Araguaína, Asunción, Bahía Banderas, Belém, Bogotá, Büsingen, Cancún, Chișinău, Ciudad Juárez,
  Córdoba, Cuiabá, Curaçao, Eirunepé, El Aaiún, Galápagos, Lomé, Maceió, Mahé, Mazatlán, Mérida, Nouméa, Réunion,
  Reykjavík, Río Gallegos, Santarém, São Paulo, São Tomé, St Barthélemy, Tiranë, Tucumán, Ürümqi, Zürich`

const accentedCityByFolded = new Map(accentedCities.split(/,\s+/).map((city) => [fold(city), city]))

/** The city in a zone's current name: "Kyiv" for "Europe/Kiev", "Bogotá" for "America/Bogota". "UTC" stays "UTC". */
export function cityOfTimeZone(timeZone: string): string {
  const city = currentZoneName(timeZone).split('/').at(-1)?.replaceAll('_', ' ') ?? timeZone
  return accentedCityByFolded.get(fold(city)) ?? city
}
