const places = {
  'America/Los_Angeles': `Pacific Time, Seattle, Portland, Oakland, Berkeley, Palo Alto, Mountain View, Sunnyvale,
    Sacramento, Irvine, Fresno, Las Vegas, Reno, Bellevue, Redmond, Tacoma, Spokane, Bay Area,
    Silicon Valley, California, Oregon`,
  'America/New_York': `Eastern Time, NYC, Boston, Cambridge (Massachusetts), Washington DC, Baltimore, Pittsburgh,
    Atlanta, Miami, Orlando, Tampa, Jacksonville, Charlotte, Raleigh, Richmond, Columbus,
    Cleveland, Cincinnati, Ann Arbor, Buffalo, Newark, Providence, Portland (Maine)`,
  'America/Chicago': `Central Time, Austin, Fort Worth, Minneapolis, Madison, Milwaukee, St. Louis, Kansas City,
    Omaha, Des Moines, Nashville, Memphis, New Orleans, Oklahoma City, Tulsa,
    Birmingham (Alabama)`,
  'America/Denver': 'Mountain Time, Boulder, Fort Collins, Salt Lake City, Provo, Colorado, Utah',
  'Europe/London': `United Kingdom Time, UK, England, Scotland, Wales, Manchester, Liverpool, Leeds, Sheffield,
    Bristol, Brighton, Oxford, Cambridge (England), Nottingham, Edinburgh, Glasgow, Cardiff`,
  'Europe/Berlin': `Frankfurt, Cologne, München, Stuttgart, Düsseldorf, Leipzig, Dresden, Hannover, Nuremberg,
    Bremen, Karlsruhe, Bonn`,
  'Asia/Kolkata': `India Standard Time, Bangalore, Bombay, New Delhi, Chennai, Madras, Pune, Ahmedabad,
    Gurgaon, Gurugram, Noida, Jaipur, Kochi, Coimbatore, Indore, Chandigarh, Lucknow, Mysore,
    Thiruvananthapuram`,
  'America/Toronto': 'Ottawa, Quebec City, Waterloo, Kitchener',
  'America/Vancouver': 'British Columbia, Victoria BC',
  'America/Mexico_City': 'Guadalajara, Querétaro',
  'America/Sao_Paulo': 'Brasília, Curitiba, Porto Alegre, Florianópolis, Campinas',
  'Europe/Paris': 'Bordeaux, Lille, Nantes, Nice, Strasbourg, Grenoble, Montpellier, Rennes',
  'Europe/Madrid': 'Seville, Málaga, Bilbao',
  'Europe/Rome': 'Florence, Bologna, Venice, Milano',
  'Europe/Amsterdam': 'Eindhoven, Delft, Groningen',
  'Europe/Brussels': 'Antwerp, Ghent, Leuven',
  'Europe/Zurich': 'Geneva, Bern',
  'Europe/Vienna': 'Wien, Salzburg',
  'Europe/Warsaw': 'Cracow, Wroclaw, Gdańsk, Poznań',
  'Europe/Stockholm': 'Gothenburg',
  'Europe/Copenhagen': 'Aarhus',
  'Europe/Kyiv': 'Lviv',
  'Africa/Lagos': 'Abuja',
  'Africa/Johannesburg': 'Pretoria',
  'Asia/Karachi': 'Islamabad',
  'Asia/Shanghai': 'China Standard Time, Peking, Hangzhou, Chengdu, Nanjing, Wuhan',
  'Asia/Tokyo': 'Japan Standard Time, Kyoto, Fukuoka, Sapporo, Kobe',
  'Asia/Ho_Chi_Minh': 'Hanoi',
  'Asia/Makassar': 'Bali',
  'Australia/Brisbane': 'Gold Coast',
  // Much smaller cities in other zones have these names too.
  'Australia/Sydney': 'Sydney',
  'Africa/Tripoli': 'Tripoli',
}

/**
 * More place names by which people can find a time zone, besides its four largest cities from @vvo/tzdb. Forms suggest
 * these zones first, in this order.
 */
export const zonePlaces: ReadonlyMap<string, string[]> = new Map(
  Object.entries(places).map(([zone, names]) => [zone, names.split(/,\s+/)]),
)
