import { expect, it } from 'vitest'
import { titleWithNextFreeNumber } from '#domains/events/rules-title-numbers'

it.each([
  ['Chat #04', [], 'Chat #05'],
  ['Chat #04', ['Chat #04', 'Chat #05', 'chat #6: Clocks'], 'Chat #07'],
  ['Chat #04', ['Other #05', 'Chat 5'], 'Chat #05'],
  ['Chat #09: Clocks', [], 'Chat #10: Clocks'],
  ['#99', [], '#100'],
  ['Coffee 12', ['Coffee 13'], 'Coffee 14'],
  ['Episode 3 – Queues', [], 'Episode 4 – Queues'],
  ['Summer party 2026', [], 'Summer party 2026'],
  ['Web 2.0', [], 'Web 2.0'],
  ['Doors at 18:30', [], 'Doors at 18:30'],
  ['3 ways to fail', [], '3 ways to fail'],
  ['Coffee at Pier 39', ['Coffee at Pier 38', 'Coffee at Pier 39'], 'Coffee at Pier 39'],
  ['Coffee at Pier 39 #2', [], 'Coffee at Pier 39 #3'],
  ['Java 21', ['Java 21'], 'Java 21'],
  ['Stammtisch 4', ['Stammtisch 3', 'Stammtisch 4'], 'Stammtisch 5'],
  ['Tea', ['Tea'], 'Tea'],
])('copies %j beside %j as %j', (title, titles, copy) => expect(titleWithNextFreeNumber(title, titles)).toBe(copy))
