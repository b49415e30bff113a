import { expect, it } from 'vitest'
import { isPlaceUndecided } from '#domains/events/venue/rules'

it.each([
  ...['TBA', 'tbd', 'TBC!', 't.b.a.', 'T. B. D.', '(TBA)', 'TBA/TBD', '?', '???', '-', '…', 'N/A', 'Unknown'],
  ...['To be announced', 'To be determined.', 'to-be-confirmed', 'Not yet decided', 'Coming soon', 'Details to follow'],
  ...['Location TBA', 'Venue: TBD', 'Venue - TBD', 'The venue will be announced soon', 'Room TBA', 'TBD location'],
  ...['TBA, Oakland', 'TBD (probably downtown)', 'TBA in Oakland', 'Oakland, exact address to follow'],
  ...['Wird noch bekannt gegeben', 'Ort wird noch bekanntgegeben', 'Ort folgt', 'Noch offen', 'Steht noch nicht fest'],
  ...['N.N.', 'Por confirmar', 'Lugar por determinar', 'Ubicación a definir', 'Próximamente', 'Se anunciará pronto'],
  ...['À définir', 'Lieu à confirmer', 'A preciser', 'Lieu à venir', 'Le lieu sera communiqué ultérieurement'],
  ...['A definir', 'Local a ser definido', 'Endereço a confirmar', 'Em breve', 'Local será divulgado em breve'],
])('knows that “%s” is no place yet', (place) => {
  expect(isPlaceUndecided(place)).toBe(true)
})

it.each([
  ...['Corner Café, 12 Main Street, Oakland', 'Football Club', 'Outback', 'TBA Brooklyn', 'TBC Bank, Tbilisi'],
  ...['TBA, 395 Wythe Avenue', 'Central Library, room TBA', 'Room TBA, Central Library', 'Corner Café (TBC)'],
  ...['Offenbach', 'Offenes Haus', 'The Place', 'Le Local', 'Café Pendiente', 'Why Not?', '東京駅', 'Кафе', '42'],
])('takes “%s” for a place', (place) => {
  expect(isPlaceUndecided(place)).toBe(false)
})
