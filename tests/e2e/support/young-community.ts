/** The README of a made-up young community: three meetings, rough notes of one, and no takeaway. */
export const youngReadme = `# Systems Club

## About

Do you look after a database that other people depend on? We are a dozen operators and developers from around the harbor who swap stories about slow queries, lost backups and long nights, and who would rather hear about a mistake than make it ourselves.

## Format

We hold a [Lean Coffee](https://leancoffee.org/) over breakfast.

## Popular topics

- Slow queries
- Backups & "restores"
- Being on call
- Schema changes without downtime
- Cloud bills
- C++ drivers

## Books

- [Tables That Last, Mara Quist](https://example.org/tables-that-last)
- [The Night Shift Handbook, Ivo Brandt](https://example.org/night-shift)

## Organizer

Olga keeps the ferry company's timetable database running.

## Call for speakers and hosts

- Speakers should have restored a backup under pressure.
- We need a sponsor for the croissants.

# Events

## 03 Breakfast 12-Sep-2024

[Its page](https://lu.ma/example-breakfast-03)

## 02 Breakfast 13-Jun-2024

[Its page](https://lu.ma/example-breakfast-02)

## 01 Breakfast 14-Mar-2024

### Replica lag

- one long report held up replay for an hour
- moved reports to their own replica

### Vacuum

### Connection pools

- https://example.org/pools
- fewer connections were faster, surprisingly
`
