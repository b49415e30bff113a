import type { SeedPerson } from '#prisma/seed/types'

/** Fictional people who can sign in, one or more for each role. */
export const people: SeedPerson[] = [
  { name: 'Inês Carvalho', email: 'ines@example.org', role: 'organizer', timeZone: 'America/Los_Angeles' },
  { name: 'Kwame Boateng', email: 'kwame@example.org', role: 'member', timeZone: 'America/Los_Angeles' },
  { name: '高橋 美咲', email: 'misaki@example.org', role: 'member', timeZone: 'Asia/Tokyo' },
  { name: 'Søren Lindqvist', email: 'soren@example.org', role: 'member', timeZone: 'Europe/Copenhagen' },
  { name: 'Ananya Raghavan', email: 'ananya@example.org', role: 'member', timeZone: 'Asia/Kolkata' },
  { name: 'Mateo Quispe', email: 'mateo@example.org', role: 'member', timeZone: 'America/Lima' },
]

/** Fictional guests, in the order in which they first came. */
export const guestNames: readonly string[] = [
  ...['Amara Okafor', 'Ben Whitaker', 'Lucía Fernández', 'Wei Zhang'],
  ...['Noor Haddad', 'Tomasz Zieliński', 'Priya Nair', 'Jamal Carter'],
  ...['Hannah Vogel', 'Diego Salazar', 'Min-jun Park', 'Fatima Zahra Idrissi'],
  ...['Oliver Grant', 'Thandiwe Dlamini', 'Rafael Moreira', 'Yuki Mori'],
  ...['Elif Demir', 'Sam Rivera', 'Nguyễn Thu Hà', 'Arjun Mehta'],
  ...['Chloé Marchand', 'Dmitri Volkov', 'Leilani Kahale', 'Tariq Rahman'],
  ...['Greta Nyström', 'Emeka Nwosu', 'Maya Goldberg', 'Luca Bianchi'],
  ...['Siobhán Doyle', 'Andrés Peña', 'Zainab Hussain', 'Theo Papadakis'],
  ...['Mei Lin Tan', 'Jonas Bakker', 'Aroha Ngata', 'Kofi Mensah'],
]

/** Fictional subscribers who have not been invited yet. Unlike the guests, they get their emails, in the local mailbox. */
export const newSubscribers = [
  { name: 'Marta Kowalczyk', email: 'marta.kowalczyk@example.org' },
  { name: 'Idris Bello', email: 'idris.bello@example.org' },
]

/** What guests wrote with their rating. */
export const comments: readonly string[] = [
  'My first time, and I left with two things to try on Monday.',
  'The second topic deserved another five minutes.',
  'Good to hear that other teams have the same mess.',
  'Could we start with a quick round of names?',
  'I only listened, and that was fine. Thank you!',
]
